/**
 * Runs the CLI so that no user's program ever runs on the main thread. As soon as a subcommand is about to load a
 * program, it is abandoned and started again in a worker thread under the watchdog.
 */
import { parentPort } from 'node:worker_threads';
import { setProgramPolicy } from '../../scenario/programPolicy';
import { reportError, runCommandLine } from '../commandLineProgram';
import type { ExitCode } from '../exitCodesAndErrors';
import { createProcessIo } from '../stdioAndFileAccess';
import type { CliIo } from '../stdioAndFileAccess';
import { runJobUnderWatchdog } from './watchdog';

interface CommandJob {
  readonly argv: readonly string[];
  readonly root: string;
  readonly columns: number | undefined;
  /** The inputs that the main thread has read. Stdin and pipes cannot be read twice. */
  readonly inputs: ReadonlyMap<string, Uint8Array>;
  /** The number of lines that the main thread has already logged. */
  readonly loggedLines: number;
  /** False if stdout is a terminal. */
  readonly acceptsBytes: boolean;
}

type Output =
  | readonly [stream: 'out' | 'log' | 'status', text: string]
  | readonly [stream: 'bytes', bytes: Uint8Array];

export async function runGuardedCommandLine(
  argv: readonly string[],
  io: CliIo,
  root: string,
): Promise<ExitCode> {
  const inputs = new Map<string, Uint8Array>();
  let loggedLines = 0;
  const recordingIo: CliIo = {
    ...io,
    log: (line) => {
      loggedLines++;
      io.log(line);
    },
    read: async (path, bytesMax) => {
      const bytes = await io.read(path, bytesMax);
      inputs.set(path, bytes);
      return bytes;
    },
  };
  const needsProgram = new Promise<null>((resolve) => {
    setProgramPolicy(() => {
      resolve(null);
      // Never settles, which abandons the subcommand.
      return new Promise(() => undefined);
    });
  });
  const code = await Promise.race([runCommandLine(argv, recordingIo, process.env), needsProgram]);
  if (code !== null) return code;
  const acceptsBytes = io.outBytes !== undefined;
  const job: CommandJob = {
    argv,
    root,
    columns: io.terminal?.columns,
    acceptsBytes,
    inputs,
    loggedLines,
  };
  const onProgress = ([stream, data]: Output): void => {
    if (stream === 'bytes') io.outBytes?.(data);
    else if (stream === 'status') io.terminal?.setStatus(data);
    else io[stream](data);
  };
  return runJobUnderWatchdog<ExitCode>('command', job, { onProgress }).catch((error: unknown) =>
    reportError(error, io),
  );
}

/** The worker thread's half. Output goes through the main thread, which keeps it in order. */
export function runCommandInWorker({
  argv,
  root,
  columns,
  acceptsBytes,
  inputs,
  loggedLines,
}: CommandJob): Promise<ExitCode> {
  const post = (...progress: Output): void => parentPort?.postMessage({ progress });
  const files = createProcessIo(root, inputs);
  let linesToSkip = loggedLines;
  const io: CliIo = {
    read: files.read,
    lines: files.lines,
    out: (text) => post('out', text),
    ...(acceptsBytes && { outBytes: (bytes) => post('bytes', bytes) }),
    log: (line) => (linesToSkip-- > 0 ? undefined : post('log', line)),
    ...(columns !== undefined && {
      terminal: { columns, setStatus: (text) => post('status', text) },
    }),
  };
  return runCommandLine(argv, io, process.env);
}
