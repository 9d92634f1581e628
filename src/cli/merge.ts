/**
 * The `merge` subcommand: combines the reports of `lab` shards. The result is byte-identical to the
 * report of an unsharded run.
 */
import type { LabFile } from '../lab/merge';
import { merge as merged } from '../lab/merge';
import type { Args } from './args';
import type { ExitCode } from './exit';
import type { Io } from './io';
import { usage } from './exit';
import { printReport } from './lab';
import { readText } from './source';

/** Large enough for 200,000 runs with a long row each. */
const REPORT_BYTES_MAX = 256 * 1024 * 1024;

/** Checks only the fields of a `lab` report that merging needs. */
function isReport(value: unknown): value is LabFile {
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

async function reportIn(name: string, io: Io): Promise<LabFile> {
  const text = await readText(name, REPORT_BYTES_MAX, io);
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch {
    throw usage(`${name} is truncated or is not valid JSON. Rerun that shard.`);
  }
  if (!isReport(value)) throw usage(`${name} is not a report from the 'lab' subcommand.`);
  return value;
}

/** `merge REPORT ...`: prints the combined report. */
export async function merge(args: Args, io: Io): Promise<ExitCode> {
  const shards = [];
  for (const name of args.given) shards.push({ name, file: await reportIn(name, io) });
  const whole = merged(shards);
  if (typeof whole === 'string') throw usage(whole);
  return printReport(whole, [], args, io);
}
