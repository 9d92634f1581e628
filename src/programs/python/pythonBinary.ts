/** Provides CPython to the interpreters of one thread. It is large, so it is loaded once, on first use. */

export interface PythonBinary {
  /** A `WebAssembly.Module`. */
  readonly module: object;
  /** The memory after startup. All interpreters share it, so none may write to it. */
  readonly image: Uint8Array;
}

type PythonLoader = () => Promise<PythonBinary>;

let load: PythonLoader = async () => (await import('./readPythonFile')).readPythonFile();
let binary: Promise<PythonBinary> | undefined;

/** The page's loader shows progress, and a web worker's asks the page. */
export function setPythonLoader(loader: PythonLoader): void {
  load = loader;
}

/** Rejects if the download fails. The next call then tries again. */
export function loadPythonBinary(): Promise<PythonBinary> {
  return (binary ??= load().catch((error: unknown) => {
    binary = undefined;
    throw error;
  }));
}
