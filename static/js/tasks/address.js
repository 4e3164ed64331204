/** The parameters that filter tasks. All but the two dates go to the server as they are. */
const FILTERS = [
  "q", "state", "label", "source", "annotator", "group", "min_agreement", "max_agreement", "since", "until", "flagged",
  "skipped", "differs_from_model", "differs_from_annotator", "omits_marks", "tasks", "columns", "question",
  "sample", "model", "verdict", "counted_for_model",
];
const ORDER = ["sort", "sort_column", "sort_question", "order"];
const SWITCHES = new Set(["flagged", "skipped", "omits_marks", "sample"]);
const NUMBERS = new Set(["source", "annotator", "min_agreement", "max_agreement", "differs_from_annotator"]);

/** The page's state, kept in its address: the filter, the order, the columns, the page of results and the open task. */
export class Address extends EventTarget {
  /** Whether a filter by verdict matches unsettled tasks too. A link cannot set this, because it can cost the reader tasks. */
  matchesUnsettled = false;

  constructor() {
    super();
    addEventListener("popstate", () => this.dispatchEvent(new Event("change")));
  }

  /** A parameter's value, or "". */
  get(name) {
    return new URLSearchParams(location.search).get(name) ?? "";
  }

  /** The optional columns that were chosen, or null for the defaults. */
  get shownColumns() {
    const names = new URLSearchParams(location.search).getAll("show");
    return names.length === 0 ? null : names;
  }

  /** The model and the person whose answers are shown beside the label, or "". A filter's own are shown by default. */
  get compared() {
    const chosen = (name) => this.get(`show_${name}`) || this.get(`differs_from_${name}`);
    return { show_model: chosen("model") || this.get("model"), show_annotator: chosen("annotator") };
  }

  /** The conditions on imported columns, as `{name, equals, contains, min, max}`. */
  get columnConditions() {
    try {
      return JSON.parse(this.get("columns")).filter((condition) => typeof condition.name === "string");
    } catch {
      return [];
    }
  }

  /** The cursors of the earlier pages, or null if this page was opened by its address. */
  get earlierPages() {
    return this.get("after") === "" ? [] : (history.state?.earlierPages ?? null);
  }

  get isFiltered() {
    return Object.keys(this.filter).length > 0;
  }

  /** The filter as the API takes it in JSON. */
  get filter() {
    const filter = {};
    for (const name of FILTERS) {
      const value = this.get(name).trim();
      if (value === "") continue;
      if (name === "since") filter.since = startOfDay(value, 0);
      else if (name === "until") filter.before = startOfDay(value, 1);
      else if (SWITCHES.has(name)) filter[name] = value === "true";
      else if (name === "tasks") filter.tasks = value.split(",").filter(Boolean).map(Number);
      else if (name === "columns") filter.columns = this.columnConditions;
      else filter[name] = NUMBERS.has(name) ? Number(value) : value;
    }
    if (/^#?\d+$/.test(filter.q ?? "")) filter.by_number = true;
    if (filter.verdict && this.matchesUnsettled) filter.reveal = true;
    return filter;
  }

  /** The filter as a query string, with further parameters. Empty ones are left out. */
  query(more = {}) {
    const entries = Object.entries({ ...this.filter, ...more }).filter(([, value]) => value !== "");
    const text = (name, value) => (name === "columns" ? JSON.stringify(value) : String(value));
    return new URLSearchParams(entries.map(([name, value]) => [name, text(name, value)])).toString();
  }

  get order() {
    return Object.fromEntries(ORDER.map((name) => [name, this.get(name)]));
  }

  /** The address with some parameters changed. "" removes one, and a new filter or order starts at the first page. */
  urlWith(changes) {
    const parameters = new URLSearchParams(location.search);
    if ([...FILTERS, ...ORDER].some((name) => name in changes)) changes = { after: "", task: "", ...changes };
    for (const [name, value] of Object.entries(changes)) {
      parameters.delete(name);
      for (const each of [value].flat()) if (each !== "") parameters.append(name, each);
    }
    return location.pathname + (parameters.size > 0 ? `?${parameters}` : "");
  }

  /** @param {{replace?: boolean, earlierPages?: string[]}} [options] `replace` adds no step for the back button */
  change(changes, { replace = false, earlierPages = this.earlierPages } = {}) {
    const url = this.urlWith(changes);
    if (url === location.pathname + location.search) return;
    history[replace ? "replaceState" : "pushState"]({ earlierPages }, "", url);
    this.dispatchEvent(new Event("change"));
  }

  clearFilter() {
    this.change(Object.fromEntries(FILTERS.map((name) => [name, ""])));
  }
}

/** The start of a day in the reader's time zone. Anything but a date is passed on, for the server to explain. */
function startOfDay(date, daysLater) {
  const start = new Date(`${date}T00:00`);
  start.setDate(start.getDate() + daysLater);
  return Number.isNaN(start.getTime()) ? date : start.toISOString();
}
