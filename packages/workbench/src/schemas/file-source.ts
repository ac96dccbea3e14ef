/** The files that schemas are read from: those on a disk, or those that a user has chosen in a page. */
export interface FileSource {
  /** Returns the text of a file. Throws a `UsageError`. */
  read(path: string): string;
  /** Returns a name that is the same for all paths of one file, or `undefined` if there is no such file. */
  identify(path: string): string | undefined;
  /** Returns the groups of files that can define the types which a file refers to, nearest first. */
  neighbours(path: string): readonly (() => readonly string[])[];
  /** How the user names the type, chooses a record and adds files, for error messages. */
  readonly advice: { readonly type: string; readonly root: string; readonly include: string };
}
