import { closeSync, constants, fstatSync, openSync, writeSync } from "node:fs";
import { Socket } from "node:net";
import type { Clock, Timer } from "@pulsewire/runtime";

/** Time between two checks of a socket, in ms. */
const CHECK_MS = 250;

/** Returns whether another program reads what is written to a file descriptor. */
export function isPipe(fd: number): boolean {
  const file = fstatSync(fd);
  return file.isFIFO() || file.isSocket();
}

/**
 * Calls `onClosed` when the reader of a pipe has gone, such as `head`. Otherwise only the next write would reveal this,
 * which never comes on an idle topic. Does nothing for other files, and where the platform cannot tell.
 */
export function watchPipe(fd: number, clock: Clock, onClosed: () => void): Disposable | undefined {
  if (process.platform === "win32") return undefined;
  const file = fstatSync(fd);
  return file.isSocket() ? watchSocket(fd, clock, onClosed) : file.isFIFO() ? watchFifo(fd, onClosed) : undefined;
}

/** Programs such as Node connect their children with sockets, which fail even an empty write. */
function watchSocket(fd: number, clock: Clock, onClosed: () => void): Disposable {
  const check = (): void => {
    timer = clock.setTimer(CHECK_MS, check);
    try {
      writeSync(fd, "");
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === "EPIPE") onClosed();
    }
  };
  let timer: Timer = clock.setTimer(CHECK_MS, check);
  return { [Symbol.dispose]: () => timer.cancel() };
}

interface TcpBinding {
  TCP: new (type: number) => { open(fd: number): number };
  constants: { SOCKET: number };
}

/**
 * The writing end of a pipe wakes up a poll when its reader goes, and a read then fails. Node polls a descriptor that is
 * not readable only through the handle of a TCP socket.
 */
function watchFifo(fd: number, onClosed: () => void): Disposable | undefined {
  let copy: number | undefined;
  try {
    const { TCP, constants: types } = (process as unknown as { binding(name: string): TcpBinding }).binding("tcp_wrap");
    const handle = new TCP(types.SOCKET);
    copy = openSync(`/dev/fd/${fd}`, constants.O_WRONLY | constants.O_NONBLOCK);
    if (handle.open(copy) !== 0) throw new Error("The handle does not take the pipe");
    const socket = new Socket({ handle, readable: true, writable: false } as never);
    socket.on("error", onClosed).on("end", onClosed).resume().unref();
    return { [Symbol.dispose]: () => void socket.destroy() };
  } catch {
    // Other runtimes lack the handle, and the pipe of another user cannot be opened again.
    if (copy !== undefined) closeSync(copy);
    return undefined;
  }
}
