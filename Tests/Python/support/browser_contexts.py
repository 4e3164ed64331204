"""Browser contexts that the tests of one file take turns with.

A context that is used again has the pages' files in its cache. It also keeps its renderer process, which has loaded the
fonts and compiled the scripts.
"""

from collections import defaultdict
from urllib.parse import urlsplit

from support.server import starts_by_port, stopped_ports

STORAGE = "cookies,local_storage,indexeddb,cache_storage,service_workers"


class ContextPool:
    def __init__(self, browser, init_script: str | None):
        self.browser, self.init_script = browser, init_script
        self.idle = defaultdict(list)
        self.keys = {}
        self.blank_pages = {}

    def open_page(self, base: str, options: dict, is_fresh: bool):
        """Returns a page without cookies or stored data. With `is_fresh`, its context is new, and is not used again."""
        # Another server on the same port would have other recordings at the cached addresses.
        is_reused = not is_fresh and base.startswith("http")
        # The size of the window is the one option that a page can change.
        fixed_options = options | {"viewport": None}
        key = (base, starts_by_port[urlsplit(base).port], repr(fixed_options)) if is_reused else None
        if self.idle[key]:
            context = self.idle[key].pop()
            page = context.new_page()
            devtools = context.new_cdp_session(page)
            devtools.send("Storage.clearDataForOrigin", {"origin": base, "storageTypes": STORAGE})
            devtools.detach()
            if page.viewport_size != options["viewport"]:
                page.set_viewport_size(options["viewport"])
        else:
            context = self.browser.new_context(base_url=base, **options)
            if self.init_script:
                context.add_init_script(self.init_script)
            page = context.new_page()
        self.keys[context] = key
        return page

    def release(self, context) -> None:
        key = self.keys.pop(context)
        if key is None or urlsplit(key[0]).port in stopped_ports:
            context.close()
            return
        if context not in self.blank_pages:
            self.blank_pages[context] = _open_blank_page(context, key[0])
        for page in context.pages:
            if page != self.blank_pages[context]:
                page.close()
        context.unroute_all(behavior="ignoreErrors")
        context.set_offline(False)
        context.clear_cookies()
        self.idle[key].append(context)

    def close(self) -> None:
        for contexts in self.idle.values():
            for context in contexts:
                context.close()


def _open_blank_page(context, base: str):
    """Opens a page that keeps the site's renderer process alive. The page sends no request to the server."""
    page = context.new_page()
    page.route("**", lambda route: route.fulfill(content_type="text/html", body=""))
    page.goto(base)
    return page
