#include "CMarkdown.h"

#include <cmark-gfm-core-extensions.h>
#include <cmark-gfm.h>
#include <setjmp.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

static const char *const extensions[] = {"table", "strikethrough", "autolink"};

// cmark has no limits of its own, and cannot be interrupted except from its allocator. This one counts what a text
// costs, and keeps every block until the end, so that nothing leaks when it jumps out of the parser.
typedef struct block {
    struct block *previous;
    size_t size;
} block;

static _Thread_local struct {
    block *last;
    size_t bytes_left;
    size_t allocations;
    double deadline;
    jmp_buf exhausted;
} budget;

static double thread_seconds(void) {
    struct timespec now;
    clock_gettime(CLOCK_THREAD_CPUTIME_ID, &now);
    return now.tv_sec + now.tv_nsec / 1e9;
}

static void *budget_calloc(size_t count, size_t size) {
    size_t bytes;
    bool is_late = ++budget.allocations % 1024 == 0 && thread_seconds() > budget.deadline;
    if (is_late || __builtin_mul_overflow(count, size, &bytes) || bytes > budget.bytes_left) {
        longjmp(budget.exhausted, 1);
    }
    block *added = calloc(1, sizeof *added + bytes);
    if (!added) longjmp(budget.exhausted, 1);
    *added = (block){budget.last, bytes};
    budget.last = added;
    budget.bytes_left -= bytes;
    return added + 1;
}

static void *budget_realloc(void *old, size_t size) {
    size_t old_size = old ? ((block *)old)[-1].size : 0;
    if (old && size <= old_size) return old;
    void *grown = budget_calloc(1, size);
    return old ? memcpy(grown, old, old_size) : grown;
}

static void budget_free(void *unused) { (void)unused; }

static cmark_mem allocator = {budget_calloc, budget_realloc, budget_free};

static void lower_headings(cmark_node *document, int levels) {
    cmark_iter *nodes = cmark_iter_new(document);
    while (cmark_iter_next(nodes) != CMARK_EVENT_DONE) {
        cmark_node *node = cmark_iter_get_node(nodes);
        if (cmark_node_get_type(node) != CMARK_NODE_HEADING) continue;
        // The iterator visits each heading twice, on entry and on exit.
        if (cmark_iter_get_event_type(nodes) != CMARK_EVENT_ENTER) continue;
        int level = cmark_node_get_heading_level(node) + levels;
        cmark_node_set_heading_level(node, level > 6 ? 6 : level);
    }
    cmark_iter_free(nodes);
}

static void turn_html_into_text(cmark_node *document) {
    cmark_iter *nodes = cmark_iter_new(document);
    while (cmark_iter_next(nodes) != CMARK_EVENT_DONE) {
        cmark_node *node = cmark_iter_get_node(nodes);
        cmark_node_type type = cmark_node_get_type(node);
        if (type != CMARK_NODE_HTML_BLOCK && type != CMARK_NODE_HTML_INLINE) continue;
        cmark_node *text =
            cmark_node_new_with_mem(
                type == CMARK_NODE_HTML_BLOCK ? CMARK_NODE_CODE_BLOCK : CMARK_NODE_TEXT, &allocator);
        cmark_node_set_literal(text, cmark_node_get_literal(node));
        // The iterator has already moved past a leaf, so it can be freed.
        cmark_node_free(cmark_node_replace(node, text) ? node : text);
    }
    cmark_iter_free(nodes);
}

static const char *render(const char *utf8, size_t length, int heading_offset, bool shows_raw_html) {
    // Output is sanitised unless CMARK_OPT_UNSAFE is set. A single tilde means "about" or "to", as in 3~5 days.
    const int options = CMARK_OPT_HARDBREAKS | CMARK_OPT_VALIDATE_UTF8 | CMARK_OPT_STRIKETHROUGH_DOUBLE_TILDE;
    cmark_gfm_core_extensions_ensure_registered();
    cmark_parser *parser = cmark_parser_new_with_mem(options, &allocator);
    for (size_t i = 0; i < sizeof extensions / sizeof *extensions; ++i) {
        cmark_syntax_extension *extension = cmark_find_syntax_extension(extensions[i]);
        if (extension) cmark_parser_attach_syntax_extension(parser, extension);
    }
    cmark_parser_feed(parser, utf8, length);
    cmark_node *document = cmark_parser_finish(parser);
    lower_headings(document, heading_offset);
    if (shows_raw_html) turn_html_into_text(document);
    return cmark_render_html(document, options, cmark_parser_get_syntax_extensions(parser));
}

char *markdown_html(const char *utf8, size_t length, int heading_offset, bool shows_raw_html, markdown_limits limits) {
    budget.bytes_left = limits.memory;
    budget.deadline = thread_seconds() + limits.seconds;
    char *volatile html = NULL;
    if (!setjmp(budget.exhausted)) {
        const char *rendered = render(utf8, length, heading_offset, shows_raw_html);
        if (strlen(rendered) <= limits.output) html = strdup(rendered);
    }
    while (budget.last) {
        block *last = budget.last;
        budget.last = last->previous;
        free(last);
    }
    return html;
}

size_t markdown_entity(const char *reference, size_t length, char *utf8, size_t capacity) {
    cmark_node *document = cmark_parse_document(reference, length, CMARK_OPT_DEFAULT);
    const char *text = cmark_node_get_literal(cmark_node_first_child(cmark_node_first_child(document)));
    size_t count = text ? strlen(text) : 0;
    // An unknown name comes back as it is.
    if (count > capacity || (count == length && memcmp(text, reference, length) == 0)) count = 0;
    if (count) memcpy(utf8, text, count);
    cmark_node_free(document);
    return count;
}
