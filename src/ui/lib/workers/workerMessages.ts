/** The messages between the page and a web worker. */
import type { ProgramErrorDetails } from '../../../lib/programs/programError';
import type { PythonBinary } from '../../../programs/python/pythonBinary';

export interface WorkerRequest {
  readonly kind: string;
  readonly job: object;
  /** Makes the worker report every call of a user's program to the watchdog, instead of a sample. */
  readonly reportsEveryCall?: boolean;
}

/** The job's result, or an error message. */
export type WorkerResponse =
  | { readonly answer: unknown }
  | { readonly failed: string; readonly programError?: ProgramErrorDetails };

/** A request has a number, which its progress and its response repeat. */
export type Numbered<Message> = Message & { readonly id: number };

/** A worker's job waits for the page to load Python. */
export interface PythonRequest {
  readonly needsPython: true;
}

export interface PythonReply {
  /** A string says why Python could not be loaded. */
  readonly python: PythonBinary | string;
}
