// Safari lacks this symbol. It must exist before the client's classes use it as a key, so the entry imports this file first.
(Symbol as { asyncDispose?: symbol }).asyncDispose ??= Symbol.for("Symbol.asyncDispose");
