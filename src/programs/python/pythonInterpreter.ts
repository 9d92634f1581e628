/** Runs a Python program. The memory is restored before each event, so nothing survives from one to the next. */
import type { Json } from '../../engine/protocol';
import { ProgramError } from '../../lib/programs/programError';
import type { ProgramErrorDetails } from '../../lib/programs/programError';
import { nameHandler } from '../../lib/programs/programApiNames';
import { VALUE_TAGS } from '../../lib/programs/programValues';
import { mergeWarnings } from '../../lib/programs/programWarnings';
import type { ProgramWarning } from '../../lib/programs/programWarnings';
import { monitorCall } from '../callMonitor';
import type { Access } from '../callObserver';
import { HandlerError, NO_INPUTS, catchProgramError } from '../interpreter';
import type {
  Culprit,
  Declarations,
  EventInputs,
  EventReply,
  Interpreter,
  Position,
  ProgramEvent,
  SourceCheck,
} from '../interpreter';
import { PROGRAM_LIMITS } from '../limits';
import {
  STOPS,
  describeException,
  describeFieldMismatch,
  parseTraceback,
} from './describeException';
import type { Traceback } from './describeException';
import { describeMisuse, findMisusedVariable } from './describeMisuse';
import { findPastedText } from './explainSyntaxError';
import { findSourceError, findSourceWarnings } from './findSourceMistakes';
import { findTabError } from './findTabError';
import guestModules from './guestModules.py?raw';
import guestRuntime from './guestRuntime.py?raw';
import guestValues from './guestValues.py?raw';
import { readAccesses, readDeclarations, readEventReply, readReport } from './guestReplies';
import type { GuestReport } from './guestReplies';
import { MicroPython } from './microPython';
import type { HostValues } from './microPython';
import { PythonSource } from './pythonSource';
import type { Method } from './pythonSource';
import { rewriteUnpacking } from './rewriteUnpacking';

const GUEST = `LIMITS = ${JSON.stringify(PROGRAM_LIMITS)}
TAGS = ${JSON.stringify(VALUE_TAGS)}
${[guestRuntime, guestValues, guestModules].join('\n')}`;

/** As for JavaScript, only an event that takes unusually long pays for its ticks. */
const FREE_TICKS = 3;

/** Null runs the event. The others trace it, and a pair stops it there. */
type Mode = null | 'trace' | readonly ['access' | 'effect', number];

interface Failure extends GuestReport {
  readonly details: ProgramErrorDetails;
  readonly traceback: Traceback;
}

/** Gives the same numbers as the JavaScript guest: Mulberry32, seeded at most once per event. */
class EventValues implements HostValues {
  private inputs = NO_INPUTS;
  private seed: number | null = null;

  begin(inputs: EventInputs): void {
    [this.inputs, this.seed] = [inputs, null];
  }

  clock(): number {
    return this.inputs.readClock();
  }

  random(): number {
    const seed = (this.seed = ((this.seed ?? this.inputs.drawSeed()) + 0x6d2b79f5) | 0);
    let bits = Math.imul(seed ^ (seed >>> 15), seed | 1);
    bits ^= bits + Math.imul(bits ^ (bits >>> 7), bits | 61);
    return ((bits ^ (bits >>> 14)) >>> 0) / 4294967296;
  }
}

/** Call this right after a call that returned nothing. */
function readFailure(machine: MicroPython, source: PythonSource, isLoading: boolean): Failure {
  const { stopReason } = machine;
  machine.call('print_traceback', stopReason !== null);
  const traceback = parseTraceback(machine.readOutput());
  const report = readReport(machine.call('report'));
  const isInCompiler = isLoading && stopReason !== null && (traceback.lines[0] ?? 1) === 1;
  const line = (isInCompiler ? source.findConstantPower() : undefined) ?? traceback.lines[0];
  const details =
    report.misuse !== null
      ? describeMisuse(report.misuse, source)
      : stopReason === null
        ? describeException(traceback, source, isLoading)
        : STOPS[stopReason];
  return { ...report, traceback, details: { ...(line !== undefined && { line }), ...details } };
}

const getPosition = ({ details: { line }, isInInit, logs }: Failure): Position => ({
  ...(line !== undefined && { line }),
  ...(isInInit && { handler: nameHandler('python', 'init') }),
  ...(logs.length > 0 && { logs }),
});

class PythonInterpreter implements Interpreter {
  readonly lastWork = { characters: 0, ticks: 0 };

  constructor(
    private readonly machine: MicroPython,
    private readonly values: EventValues,
    private readonly source: PythonSource,
    /** By the name of the handler. */
    private readonly methods: ReadonlyMap<string, Method | undefined>,
    readonly declared: Declarations,
    readonly warnings: readonly ProgramWarning[],
  ) {}

  run(event: ProgramEvent): EventReply {
    const reply = this.call(null, event);
    if (typeof reply === 'string') return readEventReply(reply);
    const variable = reply.misuse === null ? undefined : findMisusedVariable(reply.misuse);
    const work = { ...this.lastWork };
    const position = variable === undefined ? getPosition(reply) : this.locate(event, variable);
    Object.assign(this.lastWork, work);
    const details = this.findFieldMismatch(event, reply) ?? reply.details;
    throw new HandlerError({ ...details, ...position }, reply.effects);
  }

  /** MicroPython shows a line only by unwinding to it, so each access gets its lines from one more repetition. */
  trace(event: ProgramEvent): readonly Access[] {
    const reply = this.call('trace', event);
    if (typeof reply !== 'string') throw new ProgramError({ ...event.site, ...reply.details });
    return readAccesses(reply).map(([kind, name], index) => {
      const findLines = (): readonly number[] => {
        const stopped = this.call(['access', index], event);
        return typeof stopped === 'string' ? [] : stopped.traceback.lines;
      };
      let lines: readonly number[] | undefined;
      return {
        kind,
        name,
        get lines() {
          return (lines ??= findLines());
        },
      };
    });
  }

  locate(event: ProgramEvent, culprit: Culprit): Position {
    const mode: Mode =
      typeof culprit === 'number'
        ? ['effect', culprit]
        : ['access', this.findLastUse(event, culprit)];
    const stopped = this.call(mode, event);
    // An exception that only the repetition raises has the wrong line.
    return typeof stopped === 'string' || stopped.misuse === null ? {} : getPosition(stopped);
  }

  /** A list is changed through a reference, which the trace shows only as a read. */
  private findLastUse(event: ProgramEvent, variable: string): number {
    const reply = this.call('trace', event);
    const accesses = typeof reply === 'string' ? readAccesses(reply) : [];
    const find = (wanted: Access['kind']): number =>
      accesses.findLastIndex(([kind, name]) => kind === wanted && name === variable);
    return find('write') < 0 ? find('read') : find('write');
  }

  /** Parameters that do not fit raise the exception before the handler's first line. */
  private findFieldMismatch(
    { input, site }: ProgramEvent,
    { traceback, misuse }: Failure,
  ): ProgramErrorDetails | null {
    const method = this.methods.get(site.handler ?? '');
    if (misuse !== null || traceback.name !== 'TypeError' || traceback.lines.length > 0 || !method)
      return null;
    const message = (JSON.parse(`[${input}]`) as Json[])[8];
    if (message === undefined) return null;
    const { type, ...fields } = message as { type: string; body?: object };
    return describeFieldMismatch(method, type, Object.keys(fields.body ?? fields));
  }

  private call(mode: Mode, { input, inputs, site }: ProgramEvent): string | Failure {
    const { machine, lastWork } = this;
    return monitorCall(site, () => {
      machine.restore();
      this.values.begin(inputs);
      const reply = machine.call('step', `[${JSON.stringify(mode)},${input}]`);
      lastWork.characters = reply?.length ?? 0;
      lastWork.ticks = machine.ticks > FREE_TICKS ? machine.ticks : 0;
      return reply ?? readFailure(machine, this.source, false);
    });
  }
}

/** A byte order mark is no valid Python, and indentation starts after a form feed. Every line keeps its number. */
const parseSource = (text: string): PythonSource =>
  new PythonSource(
    text
      .replace(/^\uFEFF/, '')
      .replaceAll(/\r\n?/g, '\n')
      .replaceAll(/^[ \t\f]*\f/gm, ''),
  );

function loadOrThrow(
  machine: MicroPython,
  entry: 'load' | 'check_syntax',
  source: PythonSource,
): string {
  const tabError = findTabError(source.text);
  if (tabError !== null) throw new ProgramError(tabError);
  return monitorCall({}, () => {
    const reply = machine.call(entry, rewriteUnpacking(source));
    const outcome = reply ?? readFailure(machine, source, true).details;
    const isCompiled = typeof outcome === 'string' || outcome.kind !== 'syntax';
    // MicroPython takes any character beyond ASCII, even a no-break space, for part of a name.
    const checked = (isCompiled ? findPastedText(source) : null) ?? outcome;
    if (typeof checked !== 'string') throw new ProgramError(checked);
    return checked;
  });
}

/** Runs the program's top level. Rejects with `ProgramError` if that fails. */
export async function loadPython(text: string): Promise<Interpreter> {
  const source = parseSource(text);
  const values = new EventValues();
  const machine = await MicroPython.create(GUEST, values);
  const { marked, hasOutput, ...declarations } = readDeclarations(
    loadOrThrow(machine, 'load', source),
  );
  const error = findSourceError(source) ?? (machine.saveImage() ? null : STOPS.memory);
  if (error !== null) throw new ProgramError(error);
  const methods = new Map<string, Method | undefined>();
  const init = source.methods.findLast(
    ({ name, node }) =>
      name === '__init__' &&
      node.parent?.parent?.from === source.findMethod('on_start')?.node.parent?.parent?.from,
  );
  if (init !== undefined) methods.set(nameHandler('python', 'init'), init);
  methods.set(nameHandler('python', 'onStart'), source.findMethod('on_start'));
  for (const [kind, name, own] of marked) {
    const [handler, method] = [nameHandler('python', kind, name), source.findMethod(own, name)];
    const other = methods.get(handler)?.name ?? own;
    if (other !== own) {
      const message = `Both ${other} and ${own} are marked with ${handler}.`;
      const where = method && { line: method.lines.from };
      throw new ProgramError({
        kind: 'definition',
        message,
        hint: 'Keep one, or change its name in the decorator.',
        ...where,
      });
    }
    methods.set(handler, method);
  }
  const listNames = (wanted: string): string[] => [
    ...new Set(marked.filter(([kind]) => kind === wanted).map(([, name]) => name)),
  ];
  const declared = {
    ...declarations,
    messageTypes: listNames('onMessage'),
    timerNames: listNames('onTimer'),
    handlers: [...methods].map(([name, method]) => ({
      name,
      ...(method && { lines: method.lines }),
    })),
  };
  const output: ProgramWarning = {
    kind: 'ignored',
    message: 'Output from the top level is not shown, because it belongs to no event.',
    hint: 'Print from on_start instead.',
  };
  const warnings = mergeWarnings([...findSourceWarnings(source), ...(hasOutput ? [output] : [])]);
  return new PythonInterpreter(machine, values, source, methods, declared, warnings);
}

let compiler: Promise<MicroPython> | undefined;

/** Compiles the program, but runs none of it. */
export async function checkPython(text: string): Promise<SourceCheck> {
  const source = parseSource(text);
  const machine = await (compiler ??= MicroPython.create(GUEST, new EventValues()).then(
    (created) => {
      created.saveImage();
      return created;
    },
  ));
  machine.restore();
  const checked = catchProgramError(() => loadOrThrow(machine, 'check_syntax', source));
  if (checked instanceof ProgramError) return { error: checked.details, warnings: [] };
  const error = findSourceError(source);
  return { error, warnings: error === null ? findSourceWarnings(source) : [] };
}
