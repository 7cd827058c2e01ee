"""Usage: print_in_webkit.py URL SELECTOR PDF

Opens a page in WebKitGTK, clicks the element once it is there, and accepts the print dialog, which writes the PDF. WebKit's driver
cannot print, and printing through the API would print the page instead of the frame that asked. Runs until it is killed.
"""

import json
import sys

import gi

gi.require_version("Gtk", "3.0")
gi.require_version("WebKit2", "4.1")
from gi.repository import GLib, Gtk, WebKit2

POLL_MS = 50
CLICK_WHEN_THERE = """(function look() {
  const element = document.querySelector(%s);
  if (element && !document.documentElement.dataset.unsettled) element.click();
  else requestAnimationFrame(look);
})()"""

url, selector, pdf = sys.argv[1:]


def accept_dialog():
    """The dialog's Print button is disabled until it has found the printer."""
    for dialog in Gtk.Window.list_toplevels():
        if isinstance(dialog, Gtk.Dialog) and dialog.get_widget_for_response(Gtk.ResponseType.OK).is_sensitive():
            dialog.response(Gtk.ResponseType.OK)
            return GLib.SOURCE_REMOVE
    return GLib.SOURCE_CONTINUE


def on_print(_view, operation):
    settings = Gtk.PrintSettings()
    settings.set_printer("Print to File")
    settings.set("output-file-format", "pdf")
    settings.set("output-uri", GLib.filename_to_uri(pdf))
    operation.set_print_settings(settings)
    GLib.timeout_add(POLL_MS, accept_dialog)
    return False  # WebKit then opens its own dialog


def on_load_changed(view, event):
    if event == WebKit2.LoadEvent.FINISHED:
        view.evaluate_javascript(CLICK_WHEN_THERE % json.dumps(selector), -1, None, None, None, None)


view = WebKit2.WebView.new_with_context(WebKit2.WebContext.new_ephemeral())
view.connect("print", on_print)
view.connect("load-changed", on_load_changed)
window = Gtk.Window(default_width=1280, default_height=800)
window.add(view)
window.show_all()
view.load_uri(url)
Gtk.main()
