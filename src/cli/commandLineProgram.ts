/**
 * The CLI: parses the arguments with commander, runs the subcommand, and maps every outcome to an exit code. Results
 * go to stdout and messages to stderr.
 */
import { Command, CommanderError } from 'commander';
import { version } from '../../package.json';
import { ProgramError } from '../lib/programs/programError';
import type { CliArgs } from './options/optionParsing';
import { parseChoiceOption, formatDidYouMean } from './options/optionParsing';
import { INSTALLED_PROGRAM_NAME, getProgramName } from './programName';
import type { ExitCode } from './exitCodesAndErrors';
import {
  EXIT_CODES,
  EXIT_CODE_MEANINGS,
  CliError,
  createUsageError,
  formatProgramErrorLines,
} from './exitCodesAndErrors';
import type { CliIo } from './stdioAndFileAccess';
import type { EnvironmentVariables } from './options/optionsSwallowedByNpm';
import { reconstructCommandLine } from './options/optionsSwallowedByNpm';
import type { Subcommand } from './commands/subcommandDefinitions';
import { REPORT_FORMAT_OPTION, SUBCOMMANDS } from './commands/subcommandDefinitions';
import { getTerminalOutputWidth } from './output/terminalFormatting';

const EXAMPLES = [
  'list --format text',
  'run raft/split-vote --format text',
  'events raft/split-vote --format text',
  'lab examples/leader-crash.json --runs 100 > report.json',
];

const FOOTER = `
Reports are printed to stdout as JSON. On a terminal, a summary follows on
stderr. Use --format text to print only the summary.

Exit codes:
${Object.entries(EXIT_CODE_MEANINGS)
  .map(([code, meaning]) => `${code.padStart(4)}  ${meaning}`)
  .join('\n')}`;

function formatExamples(examples: readonly string[]): string {
  return ['', 'Examples:', ...examples.map((example) => `  ${getProgramName()} ${example}`)].join(
    '\n',
  );
}

function createProgram(io: CliIo): Command {
  const name = getProgramName();
  const program = new Command(name)
    .description('Conclave is a deterministic simulator of leader election.')
    .usage('<subcommand> [options]')
    .enablePositionalOptions()
    .exitOverride()
    .configureOutput({
      writeOut: (text) => io.out(text),
      writeErr: (text) => io.log(text.trimEnd()),
      getOutHelpWidth: () => getTerminalOutputWidth(io),
      getErrHelpWidth: () => getTerminalOutputWidth(io),
      // Suppress commander's own error output, because `runCommandLine` reports the error in the
      // style of the other messages.
      outputError: () => undefined,
    })
    .configureHelp({ subcommandTerm: (subcommand) => subcommand.name() })
    .version(version, '-V, --version', 'show the version number')
    .helpOption('-h, --help', 'show this help')
    .commandsGroup('Reference:')
    .addHelpText('after', `${formatExamples(EXAMPLES)}\n${FOOTER}`);
  if (name !== INSTALLED_PROGRAM_NAME) return program;
  // This subcommand is declared only so that it appears in help and suggestions.
  // scripts/conclave.mjs starts the server without loading the CLI.
  return program
    .usage(
      `<subcommand> [options]\n       ${name} [--port <n>] [--class [source]] [--host <address>]`,
    )
    .description(`${program.description()} Without a subcommand, it starts the web app.`)
    .optionsGroup('Web app options:')
    .option('-p, --port <n>', 'listen on this port (default: $PORT, or 4173)')
    .option(
      '--class [source]',
      'serve the app on the local network, and optionally open a scenario or lesson',
    )
    .option('--host <address>', 'with --class, listen on this address');
}

function readArgs(parsed: Command): CliArgs {
  const options: Record<string, string> = {};
  const flags = new Set<string>();
  for (const option of parsed.options) {
    const value: unknown = parsed.getOptionValue(option.attributeName());
    if (value === '') throw createUsageError(`Option '${option.flags}' requires a value.`);
    if (typeof value === 'string') options[option.name()] = value;
    else if (value === true) flags.add(option.name());
  }
  return { given: parsed.args, options, flags };
}

function addSubcommand(
  program: Command,
  spec: Subcommand,
  run: (args: CliArgs) => Promise<void>,
): void {
  const subcommand = program
    .command(spec.name)
    .helpGroup(spec.group)
    .summary(spec.summary)
    .description(spec.description)
    .addHelpText('after', formatExamples(spec.examples));
  for (const [syntax, help] of spec.arguments) subcommand.argument(syntax, help);
  for (const [syntax, help] of spec.options) subcommand.option(syntax, help);
  subcommand.action(async () => {
    const args = readArgs(subcommand);
    if (spec.options.includes(REPORT_FORMAT_OPTION)) {
      parseChoiceOption('format', args.options['format'] ?? 'json', ['json', 'text']);
    }
    await run(args);
  });
}

/** Turns one of commander's errors into a sentence. `parser` is the command that was being parsed. */
function formatParseError({ message }: CommanderError, parser: Command): string {
  // Extract the option name from `--name=value`. Commander treats the whole string as the name, so
  // it cannot suggest a correction.
  const [, flag] = /^error: unknown option '(--[^=']+)=/.exec(message) ?? [];
  if (flag !== undefined) {
    const known = parser.options.flatMap(({ long }) => long ?? []);
    return known.includes(flag)
      ? `Option '${flag}' does not take a value.`
      : `Unknown option '${flag}'.${formatDidYouMean(flag, known)}`;
  }
  const [problem = '', hint = ''] = message.replace(/^error: /, '').split('\n(');
  const sentence = problem
    .replace(/^unknown command/, 'unknown subcommand')
    .replace(/ argument missing$/, ' requires a value')
    .replace(/^./, (first) => first.toUpperCase())
    .replace(/\.?$/, '.');
  const [, names] = /^Did you mean (?:one of )?(.+)\?\)$/.exec(hint) ?? [];
  return names === undefined
    ? sentence
    : `${sentence} Did you mean '${names.replaceAll(', ', "' or '")}'?`;
}

/** Throws if npm consumed options that were meant for the CLI. */
function checkNpmCall(
  parser: Command,
  rawArgs: readonly string[],
  env: EnvironmentVariables,
): void {
  const intended = reconstructCommandLine(parser, rawArgs, env);
  if (intended === null) return;
  const problem = "npm consumed some of the options because '--' is missing after 'sim'.";
  throw createUsageError(`${problem} Run: npm run -s sim -- ${intended}`);
}

const isHelpFlag = (word: string): boolean => word === '--help' || word === '-h';

/**
 * Reduces `rnu --help` or `help rnu` to just the misspelled subcommand, so that commander suggests
 * the right name instead of printing the main help.
 */
function reduceToTopic(program: Command, argv: readonly string[]): readonly string[] {
  const [first = '', second = ''] = argv;
  if (isHelpFlag(first)) return [first];
  const topic = first === 'help' ? second : first;
  const isKnown = program.commands.some((subcommand) => subcommand.name() === topic);
  return /^\w/.test(topic) && !isKnown ? [topic] : argv;
}

async function dispatch(
  argv: readonly string[],
  io: CliIo,
  env: EnvironmentVariables,
): Promise<ExitCode> {
  let code: ExitCode = EXIT_CODES.fine;
  const program = createProgram(io);
  for (const spec of SUBCOMMANDS) {
    addSubcommand(program, spec, async (args) => {
      const perform = await spec.load();
      code = await perform(args, io);
    });
  }
  program.helpCommand('help [subcommand]', 'show the options and examples for a subcommand');
  const [name = '', ...rest] = argv;
  const parser = program.commands.find((subcommand) => subcommand.name() === name);
  try {
    // Show help even if `--help` appears where an option's value is expected, as in `lab --runs
    // --help`.
    if (parser !== undefined && rest.some(isHelpFlag)) parser.help();
    if (parser !== undefined) checkNpmCall(parser, rest, env);
    await program.parseAsync(parser === undefined ? reduceToTopic(program, argv) : argv, {
      from: 'user',
    });
    return code;
  } catch (error) {
    if (!(error instanceof CommanderError)) throw error;
    // Commander also throws after it has printed the help or the version.
    if (/^commander\.(help|version)/.test(error.code))
      return error.exitCode === 0 ? EXIT_CODES.fine : EXIT_CODES.usage;
    const help = [getProgramName(), ...(parser ? [name] : []), '--help'].join(' ');
    // npm treats `--format` as short for its own `--format-package-lock`, so only the option's
    // value reaches the CLI.
    const mayLackDashes =
      env['npm_lifecycle_event'] === 'sim' && error.code === 'commander.excessArguments';
    throw new CliError(EXIT_CODES.usage, [
      formatParseError(error, parser ?? program),
      ...(mayLackDashes
        ? [
            "If you passed an option, check that '--' follows 'sim'. Otherwise npm consumes the option.",
          ]
        : []),
      `Run '${help}' for usage.`,
    ]);
  }
}

/** Runs the CLI with these arguments and returns the exit code. Never throws. */
export async function runCommandLine(
  argv: readonly string[],
  io: CliIo,
  env: EnvironmentVariables = {},
): Promise<ExitCode> {
  try {
    return await dispatch(argv, io, env);
  } catch (thrown) {
    return reportError(thrown, io);
  }
}

/** Prints an error that ended a subcommand, and returns its exit code. */
export function reportError(thrown: unknown, io: CliIo): ExitCode {
  if (thrown instanceof CliError) {
    for (const line of thrown.lines) io.log(line);
    return thrown.code;
  }
  if (thrown instanceof ProgramError) {
    for (const line of formatProgramErrorLines(thrown.details)) io.log(line);
    return EXIT_CODES.program;
  }
  io.log(`Internal error: ${thrown instanceof Error ? thrown.message : String(thrown)}`);
  if (thrown instanceof Error && thrown.stack !== undefined) io.log(thrown.stack);
  return EXIT_CODES.crash;
}
