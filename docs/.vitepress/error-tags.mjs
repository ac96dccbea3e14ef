// A plugin of typedoc. Removes the tags of the error codes, which only the page of errors shows. typedoc accepts no tags
// on the members of a union, and it warns about them before it applies `excludeTags`.
import { Application, Context } from "typedoc";

const TAGS = ["@retry", "@remedy"];

export function load(app) {
  app.on(Application.EVENT_BOOTSTRAP_END, () => {
    app.options.setValue("blockTags", [...app.options.getValue("blockTags"), ...TAGS]);
  });
  const { getNodeComment } = Context.prototype;
  Context.prototype.getNodeComment = function (...args) {
    const comment = getNodeComment.apply(this, args);
    for (const tag of TAGS) comment?.removeTags(tag);
    return comment;
  };
}
