/** What file systems and file managers create in a folder that the user regards as empty. */
const SYSTEM_NAMES: readonly RegExp[] = [
  /^(lost\+found|\.zfs|\.snapshots?|\.Trash-\d+|\.directory|@eaDir|#recycle|#snapshot)$/,
  /^\.(DS_Store|fseventsd|Spotlight-V100|Trashes|TemporaryItems|DocumentRevisions-V100|VolumeIcon\.icns|_.+)$/,
  /^(System Volume Information|\$RECYCLE\.BIN|desktop\.ini|Thumbs\.db)$/i,
];

/** Returns whether a name in a folder counts as content. A folder without content is empty. Other names are left alone. */
export function isContent(name: string): boolean {
  return !SYSTEM_NAMES.some((pattern) => pattern.test(name));
}
