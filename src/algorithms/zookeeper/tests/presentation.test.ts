/**
 * Tests the ZooKeeper recipe's presentation: znodes, watches, and the client and server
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

  it.each([
    ['successor', [undefined, '0', '1', '2']],
    ['herd', [undefined, '0', '0', '0']],
  ])('points each watch at a znode in the %s variant', (variant, rows) => {
    const run = startRun(1, variant).to(1000);
    const watches = run
      .server('s1')
      .tree.nodes.map(({ owner }) =>
        getDecorations(run, owner).find((one) => one.kind === 'watchRow'),
      );
    expect(watches.map((one) => one?.row)).toEqual(rows);
  });

  it('names a znode by its sequence number', () => {
    const run = startRun(1).to(1000);
    const last = run.client(run.server('s1').tree.nodes[3]!.owner);
    const variable = presentation.variables(last).find(({ name }) => name === 'node');
    expect(variable).toMatchObject({ value: '0003' });
  });

  it('shows both session timeouts and each candidate’s server connection', () => {
    const run = startRun(3).to(1000);
    for (const id of run.kernel.view.candidates) {
      const lease = presentation.lease?.(run.view, id);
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
      const lease = presentation.lease?.(run.to(1450).view, leader);
      expect(lease).toMatchObject({ holder: careful ? null : { timer: 'expiry', of: leader } });
    }
  });
});
