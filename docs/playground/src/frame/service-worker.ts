// A static site has no file for a view of the console, such as `console/brokers`. This worker leads such an address to
// `console/?view=brokers`. It keeps no state, so the browser can stop it at any time.

export {};

interface FetchEvent extends Event {
  readonly request: Request;
  respondWith(response: Response): void;
}

const scope = new URL("./", location.href).href;

addEventListener("fetch", (event) => {
  const { request } = event as FetchEvent;
  const view = request.url.slice(scope.length);
  if (request.mode !== "navigate" || /^(index\.html)?(\?|#|$)/.test(view)) return;
  (event as FetchEvent).respondWith(Response.redirect(`${scope}?${new URLSearchParams({ view })}`));
});
