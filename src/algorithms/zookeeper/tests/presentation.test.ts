/**
 * Tests the ZooKeeper recipe's presentation: queue positions, watches, and the client and server
 * views of a session.
 */
import { describe, expect, it } from 'vitest';
import type { NodeDecoration } from '../../../engine/protocol';
import { algorithm } from '../index';
import { startScenarioRun } from './runScenario';
import type { TestRun } from './runScenario';

const { presentation } = algorithm;

function startRun(replicas: number, variant = 'successor'): TestRun {
  return startScenarioRun({
    v: 2,
    algorithm: 'zookeeper',
    nodes: 4,
    seed: '7',
    network: { delayMs: 10 },
    params: { replicas, variant },
    commands: [
      { atMs: 1500, do: 'crash', node: 'leader' },
      { atMs: 1800, do: 'crash', node: 's1' },
    ],
  });
}

function getDecorations({ kernel: { view } }: TestRun, node: string): readonly NodeDecoration[] {
  return presentation.decorations(view.node(node).state, view, node);
}

describe('presentation', () => {
  it('has text for every decoration and variable, with one server or several', () => {
    const texts = presentation.texts.en;
    for (const replicas of [1, 3]) {
      const run = startRun(replicas);
      for (let ms = 50; ms < 3000; ms += 50) {
        run.to(ms);
        for (const id of run.kernel.view.ids) {
          const { up, kind, state, role } = run.kernel.view.node(id);
          if (!up) continue;
          for (const one of getDecorations(run, id)) {
            if ('label' in one) expect(texts[one.label ?? ''], one.kind).toBeTypeOf('string');
          }
          expect(texts[presentation.roles[role]?.word ?? ''], role).toBeTypeOf('string');
          const kindStyle = presentation.kinds?.[kind];
          const own = (kindStyle?.variables ?? presentation.variables)(state);
          const inner = kindStyle?.parts?.['fle']?.variables(run.kernel.view.part(id, 'fle')) ?? [];
          for (const { name, help } of [...own, ...inner]) {
            expect(texts[help ?? ''], name).toBeTypeOf('string');
          }
        }
      }
    }
  });

  it('shows the leader’s token, and each waiting candidate’s position and watched predecessor', () => {
    const run = startRun(1).to(1000);
    const order = run.server('s1').tree.nodes.map(({ owner }) => owner);
    for (const [place, id] of order.entries()) {
      const marks = getDecorations(run, id);
      const queue = marks.find((one) => one.kind === 'queue');
      const sight = marks.find((one) => one.kind === 'sight');
      if (place === 0) expect([queue, sight]).toEqual([undefined, undefined]);
      else {
        expect(queue).toMatchObject({ place: place + 1 });
        expect(sight).toMatchObject({ to: order[place - 1] });
      }
    }
    const [first = ''] = order;
    expect(getDecorations(run, first).find((one) => one.kind === 'token')).toMatchObject({
      value: run.client(first).czxid,
    });
  });

  it('shows every candidate watching the first znode in the herd variant', () => {
    const run = startRun(1, 'herd').to(1000);
    const [first, ...others] = run.server('s1').tree.nodes.map(({ owner }) => owner);
    for (const id of others) {
      expect(getDecorations(run, id).find((one) => one.kind === 'sight')).toMatchObject({
        to: first,
      });
    }
  });

  it('shows both session timeouts and each candidate’s server connection', () => {
    const run = startRun(3).to(1000);
    for (const id of run.kernel.view.candidates) {
      const lease = getDecorations(run, id).find((one) => one.kind === 'lease');
      expect(lease).toMatchObject({
        holder: { timer: 'silence', of: id },
        service: { clock: 's3' },
      });
      expect(getDecorations(run, id).find((one) => one.kind === 'tie')?.to).toMatch(/^s[123]$/);
    }
  });

  it('shows a disconnected leader’s session timer only when careful is off', () => {
    for (const careful of [true, false]) {
      const cut = { atMs: 1000, do: 'partition', groups: [['leader'], ['rest']] } as const;
      const run = startScenarioRun({
        v: 2,
        algorithm: 'zookeeper',
        nodes: 2,
        seed: '7',
        network: { delayMs: 10 },
        params: { careful },
        commands: [cut],
      }).to(1000);
      const [{ node: leader } = { node: '' }] = run.kernel.view.leaderships;
      const lease = getDecorations(run.to(1450), leader).find((one) => one.kind === 'lease');
      expect(lease).toMatchObject({ holder: careful ? null : { timer: 'expiry', of: leader } });
    }
  });
});
