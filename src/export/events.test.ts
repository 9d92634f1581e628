/** Shows that diagrams and logs say what happened, and that what people wrote stays text in them. */
import { describe, expect, it } from 'vitest';
import { sessionOf } from '../scene/testing/runs';
import type { Session } from '../session/types';
import type { EventsWish } from './events';
import { eventLines } from './events';
import { asText } from './sequence';

async function crashed(more: object = {}): Promise<Session> {
  const commands = [{ atMs: 1000, do: 'crash' as const, node: 'leader' }];
  const run = await sessionOf({ commands, ...more });
  run.seekUs(3_000_000);
  return run;
}

const RANGE = { fromUs: 990_000, toUs: 1_300_000 };
const lines = (run: Session, format: EventsWish['format'], all = false): readonly string[] =>
  eventLines(run, { format, range: RANGE, all });

describe('a sequence diagram', () => {
  it('has an arrow for each message of the story, and a note for each beat', async () => {
    const run = await crashed();
    const diagram = lines(run, 'mermaid');
    expect(diagram[0]).toBe('sequenceDiagram');
    expect(diagram.filter((line) => /^ {4}participant p\d as n\d$/.test(line))).toHaveLength(5);
    expect(diagram.some((line) => /^ {4}p\d->>p\d: Vote for me\?$/.test(line))).toBe(true);
    expect(diagram.some((line) => /^ {4}p\d-->>p\d: Yes$/.test(line))).toBe(true);
    expect(diagram.some((line) => /^ {4}Note over p1,p5: 1,000 ms: .* crashes\.$/.test(line))).toBe(
      true,
    );
    // What only recurs comes with all of them.
    expect(lines(run, 'mermaid', true).length).toBeGreaterThan(diagram.length);
  });

  it('is the same wherever the playhead stands', async () => {
    const run = await crashed();
    const whole = lines(run, 'mermaid');
    for (const us of [0, 1_000_000, 1_214_000]) {
      run.seekUs(us);
      expect(lines(run, 'mermaid')).toEqual(whole);
    }
  });

  it('takes whatever people write for text', async () => {
    expect(asText('end; #1 %% <b> "x"\n:y 🎉 שלום')).toBe(
      'end#59; #35;1 #37;#37; #60;b#62; #34;x#34; :y 🎉 שלום',
    );
    expect(asText('wrap: x')).toBe('wrap#58; x');
    const nodes = [{ id: 'end' }, { id: 'loop' }, { id: 'n3' }];
    const diagram = lines(await crashed({ nodes, name: 'a;\nb' }), 'mermaid');
    expect(diagram).toContain('    title: a#59; b');
    expect(diagram).toContain('    participant p1 as end');
    // Nothing else begins a line: neither a word of Mermaid nor a part of a text.
    const known = /^( {4}(title: |participant |p\d--?(>>|x|\))p\d: |Note over )|sequenceDiagram$)/;
    expect(diagram.filter((line) => !known.test(line))).toEqual([]);
  });
});

describe('a log for ShiViz', () => {
  it('is read by its own first line, and its clocks are those of vectors', async () => {
    const [reads = '', runs, ...log] = lines(await crashed(), 'shiviz');
    expect(runs).toBe('');
    const found = [...log.join('\n').matchAll(new RegExp(`^${reads}$`, 'gm'))];
    expect(found.length).toBe(log.length / 2);
    const clocks = new Map<string, { readonly [host: string]: number }>();
    let heard = 0;
    for (const { groups = {} } of found) {
      const host = groups['host'] ?? '';
      const clock = JSON.parse(groups['clock'] ?? '') as { readonly [host: string]: number };
      const before = clocks.get(host) ?? {};
      expect(clock[host]).toBe((before[host] ?? 0) + 1);
      for (const [other, time] of Object.entries(clock)) {
        expect(time).toBeGreaterThanOrEqual(before[other] ?? 0);
        // Nobody knows more of another than that one has lived through.
        if (other !== host) expect(time).toBeLessThanOrEqual(clocks.get(other)?.[other] ?? 0);
        if (other !== host && time > (before[other] ?? 0)) heard++;
      }
      clocks.set(host, clock);
    }
    expect(heard).toBeGreaterThan(10);
  });
});

it('writes one event a line as JSON, those of the range and no others', async () => {
  const events = lines(await crashed(), 'ndjson').map(
    (line) => JSON.parse(line) as { atMs: number },
  );
  expect(events.length).toBeGreaterThan(20);
  expect(events.every(({ atMs }) => atMs >= 990 && atMs <= 1300)).toBe(true);
});
