/**
 * The gzip file that holds CPython's WebAssembly code, followed by its memory image. The build makes the file, and
 * supplies this value (scripts/lib/pythonPlugin.mjs).
 */
export declare const PYTHON_FILE: {
  /** A data URL where nothing can be fetched: in Node and in the single-file version. */
  readonly url: string;
  readonly packedBytes: number;
  readonly wasmBytes: number;
  readonly imageBytes: number;
};
