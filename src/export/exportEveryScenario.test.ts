/**
 * Runs library scenarios of every kind through every subcommand that takes a scenario, and every format that the CLI exports.
 *
 * @module-tag full
 */
import { DomUtils, parseDocument } from 'htmlparser2';
import mermaid from 'mermaid';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { EVENT_FORMAT_EXTENSIONS } from './eventLogExport';
import type { EventLogFormat } from './eventLogExport';
import { MERMAID_MAX_CHARACTERS } from './mermaidSequenceDiagram';
import { EXPORTABLE_VIEWS } from './renderRunSvg';
import { loadScenarioFile } from '../scenario/loadScenario';
import { loadScenarioLibrary } from '../scenario/library/scenarioLibrary';
import { getCandidateIds } from '../scenario/expandNodeList';
import type { Scenario } from '../scenario/types';
import { hasRounds } from '../narration/rounds/rounds';
import * as headless from '../session/runToEnd';
import type { Summary } from '../session/runSummary';
import type { Session } from '../session/types';
import type { CliResult } from '../cli/testing/runCli';
import { runCli } from '../cli/testing/runCli';

const ONE_RUN = ['--runs', '1', '--jobs', '1'];

/** Matches output that reveals a missing value or translation. */
const BROKEN_TEXT = /\bundefined\b|\bNaN\b|\bInfinity\b|\[object |\{\{/;

const CHECKS: Record<EventLogFormat, (text: string) => Promise<void> | void> = {
  async mermaid(text) {
    await expect(mermaid.parse(text)).resolves.toMatchObject({
      diagramType: 'sequence',
      warnings: [],
    });
    expect(text).not.toMatch(BROKEN_TEXT);
  },
  shiviz(text) {
    const [pattern = '', , ...log] = text.trimEnd().split('\n');
    const events = [...log.join('\n').matchAll(new RegExp(`^${pattern}$`, 'gm'))];
    expect(events.length).toBeGreaterThan(0);
    expect(events.length).toBe(log.length / 2);
    // ShiViz requires each host's own clock entry to equal its event count. No clock may refer to a
    // later event.
    const counts = new Map<string, number>();
    const invalid = events.filter(({ groups: { host = '', clock = '' } = {} }) => {
      counts.set(host, (counts.get(host) ?? 0) + 1);
      const times = new Map(Object.entries(JSON.parse(clock) as Record<string, number>));
      const isAhead = [...times].some(([other, time]) => time > (counts.get(other) ?? 0));
      return isAhead || times.get(host) !== counts.get(host);
    });
    expect(invalid.map(([event]) => event)).toEqual([]);
    expect(text).not.toMatch(BROKEN_TEXT);
  },
  ndjson(text) {
    const numbers = text
      .trimEnd()
      .split('\n')
      .map((line) => (JSON.parse(line) as { event: number }).event);
    expect(numbers).toEqual(numbers.map((_, index) => (numbers[0] ?? 0) + index));
  },
};

function checkSvg(svg: string): void {
  const texts = DomUtils.getElementsByTagName('text', parseDocument(svg, { xmlMode: true }));
  expect(texts.length).toBeGreaterThan(0);
  expect(svg).toMatch(/^<svg .*<\/svg>\n$/s);
  expect(svg.replace(/base64,[^)]*/g, '')).not.toMatch(BROKEN_TEXT);
}

// Simulate each scenario once and share the result among its CLI calls. This makes the file a
// third faster.
beforeAll(() => {
  const { runToEnd } = headless;
  let last: { key: string; session: Session; endUs: number } | undefined;
  vi.spyOn(headless, 'runToEnd').mockImplementation((scenario, ...rest) => {
    const key = JSON.stringify(scenario);
    if (last?.key !== key) {
      const session = runToEnd(scenario, ...rest);
      last = { key, session, endUs: session.playhead.us };
    }
    last.session.seekUs(last.endUs);
    return last.session;
  });
});
afterAll(() => vi.restoreAllMocks());

/** Returns what a subcommand or format may treat in its own way. */
function listFeatures(scenario: Scenario): readonly string[] {
  const { algorithm, params, workload, commands = [], nodes } = scenario;
  return [
    JSON.stringify([algorithm, params?.['variant'], workload?.kind, hasRounds({ scenario })]),
    `${getCandidateIds(nodes).length} nodes`,
    ...Object.keys(scenario),
    ...commands.map((command) => `${command.do} with ${Object.keys(command).join()}`),
  ];
}

const coveredFeatures = new Set<string>();

describe.each(await loadScenarioLibrary())('$id', (entry) => {
  const loaded = entry.load();
  if (!loaded.ok) throw new Error(`${entry.id} is invalid: ${JSON.stringify(loaded.problems)}`);
  const { scenario } = loaded.value;

  /** Runs a subcommand on the scenario and expects it to succeed. */
  async function runOnScenario(subcommand: string, ...options: string[]): Promise<CliResult> {
    const result = await runCli([subcommand, 'a.json', ...options], { 'a.json': scenario });
    expect(result.code, result.stderr).toBe(0);
    return result;
  }

  it('link and open', async () => {
    const { link } = JSON.parse((await runOnScenario('link')).stdout) as { link: string };
    const opened = await runCli(['open', link]);
    expect(opened).toMatchObject({ code: 0, stderr: '' });
    const read = await loadScenarioFile(opened.stdout);
    expect(read.ok && read.value.scenario).toMatchObject(scenario);
  });

  const features = listFeatures(scenario);
  const isNewKind = features.some((feature) => !coveredFeatures.has(feature));
  for (const feature of features) coveredFeatures.add(feature);

  // A ShiViz log has the caption of every event, and some captions occur in only one scenario.
  const formats = isNewKind ? Object.keys(EVENT_FORMAT_EXTENSIONS) : ['shiviz'];
  it.each(formats as EventLogFormat[])('events --format %s', async (format) => {
    const { stdout, stderr } = await runOnScenario('events', '--format', format, '--all');
    // Mermaid refuses a longer diagram. The CLI must say so, and the part that fits must be valid.
    const isTooLong = format === 'mermaid' && stdout.length > MERMAID_MAX_CHARACTERS;
    expect(stderr.includes('Mermaid renders at most')).toBe(isTooLong);
    await CHECKS[format](
      isTooLong ? stdout.slice(0, stdout.lastIndexOf('\n', MERMAID_MAX_CHARACTERS)) : stdout,
    );
  });

  if (!isNewKind) return;

  it.each(EXPORTABLE_VIEWS)('picture --what %s', async (subject) => {
    checkSvg((await runOnScenario('picture', '--what', subject)).stdout);
  });

  it('events --format steps', async () => {
    const { stdout } = await runOnScenario('events', '--format', 'steps');
    expect(stdout).toMatch(/\S/);
    expect(stdout).not.toMatch(BROKEN_TEXT);
  });

  it('run', async () => {
    const { stdout } = await runOnScenario('run');
    expect((JSON.parse(stdout) as Summary).events).toBeGreaterThan(0);
  });

  it('lab --csv and merge', async () => {
    const { stdout, written } = await runOnScenario('lab', ...ONE_RUN, '--csv', 'runs.csv');
    expect(written).toHaveLength(2);
    expect(written.join('\n')).not.toMatch(BROKEN_TEXT);
    const merged = await runCli(['merge', 'report.json'], { 'report.json': JSON.parse(stdout) });
    expect(merged).toMatchObject({ code: 0, stdout });
  });

  it('sweep', async () => {
    const over = `nodes=${getCandidateIds(scenario.nodes).length}`;
    const { stdout } = await runOnScenario('sweep', '--over', over, ...ONE_RUN);
    expect(JSON.parse(stdout)).toMatchObject({
      points: [{ scenario: { algorithm: entry.algorithm } }],
    });
  });

  it('compare', async () => {
    const { stdout } = await runOnScenario('compare', 'a.json', ...ONE_RUN);
    expect(JSON.parse(stdout)).toMatchObject({ clusters: [{ runs: 1 }, { runs: 1 }] });
  });
});
