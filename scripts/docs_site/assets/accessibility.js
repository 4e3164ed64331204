// Adds what screen readers and keyboards miss in the theme's markup, some of which only its script creates.
document$.subscribe(() => {
  document.querySelector(".md-search").setAttribute("aria-label", "Search");
  // Each submenu and each copy button would otherwise be a landmark.
  for (const inner of document.querySelectorAll("nav nav, .md-code__nav")) {
    inner.setAttribute("role", "none");
    for (const name of ["aria-label", "aria-labelledby", "aria-expanded"]) inner.removeAttribute(name);
  }
  for (const scrolling of document.querySelectorAll(".md-typeset__scrollwrap, pre > code")) {
    if (scrolling.scrollWidth > scrolling.clientWidth) scrolling.tabIndex = 0;
  }
});
