/**
 * Preset scenarios for Kubernetes. They use short timings so that leases expire quickly; the lease
 * duration must still be whole seconds.
 */
import type { Json, ScenarioPreset } from '../../engine/protocol';

const FAST_PARAMS = { leaseDurationMs: 3000, renewDeadlineMs: 2000, retryPeriodMs: 200 } as const;

function createPreset(id: string, scenario: { readonly [key: string]: Json }): ScenarioPreset {
  const { params, ...rest } = scenario;
  return {
    id,
    title: `preset.${id}.title`,
    watch: `preset.${id}.watch`,
    scenario: {
      v: 2,
      algorithm: 'kubernetes',
      nodes: 3,
      seed: '7',
      network: { delayMs: [5, 15] },
      ...rest,
      params: { ...FAST_PARAMS, ...(params as { readonly [name: string]: Json } | undefined) },
    },
  };
}

export const scenarios: readonly ScenarioPreset[] = [
  createPreset('typical', { commands: [{ atMs: 2000, do: 'crash', node: 'leader' }] }),
  createPreset('best', {
    params: { careful: true },
    commands: [{ atMs: 2000, do: 'act', node: 'leader', action: 'release' }],
  }),
  createPreset('let-go', {
    commands: [
      { atMs: 1900, do: 'set', link: { from: 's1', to: 'leader', oneWay: true, delayMs: 900 } },
      { atMs: 2000, do: 'act', node: 'leader', action: 'release' },
    ],
    untilMs: 6000,
  }),
  createPreset('worst', {
    nodes: 1,
    commands: [
      { atMs: 2000, do: 'crash', node: 'leader' },
      { atMs: 2050, do: 'restart', node: 'crashed' },
    ],
  }),
  createPreset('cut-off', {
    commands: [
      { atMs: 2000, do: 'partition', groups: [['leader'], ['rest']] },
      { atMs: 8000, do: 'heal' },
    ],
  }),
  createPreset('pause', {
    commands: [{ atMs: 2000, do: 'pause', node: 'leader', forMs: 6000, resumeFirst: 'messages' }],
  }),
  createPreset('drift', {
    commands: [
      { atMs: 1000, do: 'clock', node: 'leader', ppm: -500_000 },
      { atMs: 2000, do: 'partition', groups: [['leader'], ['rest']] },
      { atMs: 8000, do: 'heal' },
    ],
  }),
  createPreset('no-server', {
    commands: [
      { atMs: 2000, do: 'crash', node: 's1' },
      { atMs: 7000, do: 'restart', node: 's1' },
    ],
  }),
  createPreset('lost-answer', {
    commands: [
      { atMs: 2000, do: 'block', types: ['UpdateReply'] },
      { atMs: 2450, do: 'unblock', types: ['UpdateReply'] },
    ],
  }),
  createPreset('race', {
    nodes: 5,
    network: { delayMs: [5, 100] },
    commands: [
      { atMs: 1500, do: 'act', node: 'leader', action: 'release' },
      { atMs: 1700, do: 'timeout', node: ['n1', 'n2', 'n3', 'n4', 'n5'] },
    ],
  }),
];
