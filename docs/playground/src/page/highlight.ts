import { element } from "./elements.ts";

const TOKEN = /(\/\/.*|"[^"\n]*"|\b(?:const|export|true)\b)/;

/** Returns the parts of a TypeScript file, with classes for comments, strings and keywords. */
export function highlight(source: string): (Node | string)[] {
  return source.split(TOKEN).map((part, index) => (index % 2 === 0 ? part : element("span", kindOf(part), part)));
}

function kindOf(token: string): string {
  if (token.startsWith("//")) return "comment";
  return token.startsWith('"') ? "string" : "keyword";
}
