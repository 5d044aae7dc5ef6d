"use strict";
/* Runs before the first paint: light or dark, as chosen here or as the system has it, and the language chosen here. */
(function () {
  var dark = matchMedia("(prefers-color-scheme: dark)");
  function chosen(name) {
    try { return localStorage.getItem("fedcat." + name); } catch (error) { return null; }
  }
  function apply() {
    var theme = chosen("theme");
    document.documentElement.dataset.theme = theme === "light" || theme === "dark" ? theme : dark.matches ? "dark" : "light";
  }
  dark.addEventListener("change", apply);
  addEventListener("fedcat-theme", apply);
  apply();
  var language = chosen("language"), url = new URL(location.href);
  if (language && language !== document.documentElement.lang && !url.searchParams.has("lang")) {
    url.searchParams.set("lang", language);
    location.replace(url);
  }
})();
