import type { StreamLink } from "../consuming/options/stream-link.ts";
import type { ClientCore } from "../core/client-core.ts";
import type { TopicToRead } from "../producing/options/topic-definition.ts";
import type { Reader } from "../reading/reader.ts";
import type { ReaderOptions } from "../reading/reader-options.ts";
import { openTableView, type TableView } from "../table-view/table-view.ts";
import type { TableViewOptions } from "../table-view/table-view-options.ts";
import { addReader } from "./readers.ts";

export function createTableView<T>(
  core: ClientCore,
  options: TableViewOptions<T, TopicToRead<T>>,
  link: StreamLink | undefined,
): Promise<TableView<T>> {
  const open = (reader: ReaderOptions<T, TopicToRead<T>>): Promise<Reader<T>> =>
    addReader(core, reader, { keepsKeys: true, link }) as Promise<Reader<T>>;
  return core.call(async () => openTableView(options, open, core.context, link));
}
