/**
 * The `merge` subcommand: combines the reports of `lab` shards. The result is byte-identical to the
 * report of an unsharded run.
 */
import type { BatchReportFile } from '../../experiments/mergeShards';
import { mergeReportShards as merged } from '../../experiments/mergeShards';
import type { CliArgs } from '../options/optionParsing';
import type { ExitCode } from '../exitCodesAndErrors';
import type { CliIo } from '../stdioAndFileAccess';
import { createUsageError } from '../exitCodesAndErrors';
import { printBatchReport } from './batchStatisticsSubcommand';
import { readInputText } from '../input/loadInput';

/** The maximum size of a report file, which is enough for 200,000 runs. */
const REPORT_BYTES_MAX = 256 * 1024 * 1024;

/** Checks only the fields of a `lab` report that merging needs. */
function isReport(value: unknown): value is BatchReportFile {
  if (typeof value !== 'object' || value === null) return false;
  const { runs, election, scenario, perRun } = value as { readonly [key: string]: unknown };
  return (
    typeof runs === 'number' &&
    election !== undefined &&
    scenario !== undefined &&
    Array.isArray(perRun) &&
    perRun.length > 0 &&
    perRun.every(
      (row: unknown) =>
        typeof row === 'object' && row !== null && /^\d+$/.test(String(Reflect.get(row, 'seed'))),
    )
  );
}

async function readReport(name: string, io: CliIo): Promise<BatchReportFile> {
  const text = await readInputText(name, REPORT_BYTES_MAX, io);
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch {
    throw createUsageError(`${name} is truncated or is not valid JSON. Rerun that shard.`);
  }
  if (!isReport(value))
    throw createUsageError(`${name} is not a report from the 'lab' subcommand.`);
  return value;
}

/** `merge REPORT ...`: prints the combined report. */
export async function runMergeReportsCommand(args: CliArgs, io: CliIo): Promise<ExitCode> {
  const shards = [];
  for (const name of args.given) shards.push({ name, file: await readReport(name, io) });
  const combined = merged(shards);
  if (typeof combined === 'string') throw createUsageError(combined);
  return printBatchReport(combined, [], args, io);
}
