# The site's settings. Run docs/site/build, which adds the navigation and the version.
site_description: The manual of fedcat, a peer-to-peer node for a federated catalogue
use_directory_urls: false # so that the pages can also be opened as files

theme:
  name: material
  font: false # the default fonts would be loaded from Google
  features:
    - content.code.copy
    - navigation.footer
    - navigation.tabs
  palette:
    - media: "(prefers-color-scheme: light)"
      scheme: default
      primary: indigo
      toggle: {icon: material/weather-night, name: Switch to dark mode}
    - media: "(prefers-color-scheme: dark)"
      scheme: slate
      primary: indigo
      toggle: {icon: material/weather-sunny, name: Switch to light mode}
extra_css: [site.css]

plugins: [search] # for the search box; search_index.py replaces the index and the worker

markdown_extensions:
  - attr_list
  - toc: {permalink: true, toc_depth: 3}
