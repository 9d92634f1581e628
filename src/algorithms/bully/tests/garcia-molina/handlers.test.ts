/**
 * Unit tests for the handlers of the Garcia-Molina variant. Each test gives a single node a call,
 * reply or timeout, and checks its state and effects.
 */
import { describe, expect, it } from 'vitest';
import type { State } from '../../protocol/garcia-molina/types';
import { createTestNode } from './singleNodeHarness';

const follower: Partial<State> = { s: 'NORMAL', c: 'n5', h: 'n5' };
const leading: Partial<State> = { s: 'NORMAL', c: 'n3', h: 'n3' };
const halted: Partial<State> = { s: 'ELECTION', h: 'n4' };

describe('Recovery and Election()', () => {
  it('RC1 AS1 calls the higher nodes one at a time, in ascending order', () => {
    const node = createTestNode({ self: 'n3' }).start();
    expect(node.effects).toEqual([
      'RC1',
      'attempt 3',
      'AS1',
      'becomes asking (recovered)',
      'send n4 AreYouThere',
      'set callWait 50',
    ]);
    expect(node.s.calling).toEqual(['n4', 'n5']);
  });

  it('AS2 leaves the election to a higher node that replies', () => {
    const node = createTestNode({ self: 'n3' }).start().receiveReply('n4', 'AreYouThereReply');
    expect(node.effectsSince(6)).toEqual(['AS2', 'becomes halted (answered)', 'set coordWait 150']);
  });

  it('AS3 calls the next higher node after a timeout, and halts the lower nodes when none is left', () => {
    const node = createTestNode({ self: 'n3' }).start().fireTimer('callWait');
    expect(node.effectsSince(6)).toEqual(['AS3', 'send n5 AreYouThere', 'set callWait 50']);
    expect(node.fireTimer('callWait').effectsSince(9)).toEqual([
      'AS3',
      'HA1',
      'becomes halting (silence)',
      'believes nobody',
      'send n2 Halt',
      'set callWait 50',
    ]);
    expect(node.s).toMatchObject({ s: 'ELECTION', h: 'n3', c: null, up: [] });
  });

  it('HA2 HA3 NC1 records halted nodes and skips unresponsive ones before becoming the coordinator', () => {
    const node = createTestNode({ self: 'n3', nodes: 3 }).start();
    node.receiveReply('n2', 'HaltReply');
    expect(node.s).toMatchObject({ up: ['n2'], c: null, s: 'ELECTION' });
    node.fireTimer('callWait');
    expect(node.effects.slice(-6)).toEqual([
      'HA3',
      'NC1',
      'becomes appointing (haltedAll)',
      'believes n3',
      'send n2 NewCoordinator',
      'set callWait 50',
    ]);
    expect(node.s).toMatchObject({ up: ['n2'], c: 'n3', s: 'REORGANIZATION' });
  });

  it('RD1 NO1 distributes the task and enters the NORMAL state last', () => {
    const node = createTestNode({ self: 'n2', nodes: 2 }).start();
    node.receiveReply('n1', 'HaltReply').receiveReply('n1', 'NewCoordinatorReply');
    expect(node.s).toMatchObject({ s: 'REORGANIZATION', d: ['n2', 'n1'], stage: 'readying' });
    node.receiveReply('n1', 'ReadyReply');
    expect(node.effects.slice(-4)).toEqual([
      'RD2',
      'NO1',
      'becomes leader (allReady)',
      'set check 1000',
    ]);
    expect(node.s.s).toBe('NORMAL');
  });

  it('NC3 restarts the election when a halted node stops replying', () => {
    const node = createTestNode({ self: 'n2', nodes: 2 })
      .start()
      .receiveReply('n1', 'HaltReply')
      .fireTimer('callWait');
    expect(node.effects.slice(-5)).toEqual([
      'HA1',
      'becomes halting (lostOne)',
      'believes nobody',
      'send n1 Halt',
      'set callWait 50',
    ]);
    expect(node.effects).toContain('NC3');
  });

  it('a single node enters the NORMAL state immediately', () => {
    const { effects, s } = createTestNode({ self: 'n1', nodes: 1 }).start();
    expect(effects.filter((line) => line.length === 3)).toEqual([
      'RC1',
      'HA1',
      'NC1',
      'RD1',
      'NO1',
    ]);
    expect(s).toMatchObject({ s: 'NORMAL', c: 'n1', d: ['n1'] });
  });
});

describe('incoming calls', () => {
  it('HL1 halts a coordinator or a candidate', () => {
    const node = createTestNode({ self: 'n3', state: leading }).call('n4', 'Halt');
    expect(node.effects).toEqual([
      'HL1',
      'becomes halted (halted)',
      'believes nobody',
      'send n4 HaltReply',
      'set coordWait 150',
    ]);
    const candidate = createTestNode({ self: 'n3' }).start().call('n5', 'Halt');
    expect(candidate.s).toMatchObject({ stage: null, h: 'n5', s: 'ELECTION' });
  });

  it.each([
    ['NC4', 'n4', halted],
    ['NC5', 'n5', halted],
    ['NC5', 'n4', { ...halted, h: null }],
    ['NC5', 'n4', { s: 'NORMAL', c: 'n4', h: 'n4' }],
  ] as const)(
    '%s on NewCoordinator from %s: accepts only the node that halted it',
    (rule, from, state) => {
      const node = createTestNode({ self: 'n2', state }).call(from, 'NewCoordinator');
      expect(node.effects.slice(0, 2)).toEqual([`send ${from} NewCoordinatorReply`, rule]);
      expect(node.s.c).toBe(rule === 'NC4' ? 'n4' : ((state as Partial<State>).c ?? null));
    },
  );

  it('RD3 accepts a task from the coordinator, and RD4 ignores one from another node', () => {
    const state = { s: 'REORGANIZATION', c: 'n4', h: 'n4' } as const;
    const node = createTestNode({ self: 'n2', state }).call('n4', 'Ready', {
      d: ['n4', 'n2'],
    });
    expect(node.effects).toContain('RD3');
    expect(node.s).toMatchObject({ s: 'NORMAL', d: ['n4', 'n2'] });
    expect(createTestNode({ self: 'n2', state }).call('n5', 'Ready', { d: [] }).effects).toContain(
      'RD4',
    );
  });

  it('AN1 AN2 replies in any state and reports whether it is NORMAL', () => {
    expect(createTestNode({ self: 'n2', state: halted }).call('n1', 'AreYouThere').effects).toEqual(
      ['AN1', 'send n1 AreYouThereReply'],
    );
    expect(
      createTestNode({ self: 'n2', state: halted }).call('n1', 'AreYouNormal').effects,
    ).toEqual(['AN2', 'send n1 AreYouNormalReply no']);
    // A call from the coordinator resets the inactivity timeout.
    expect(
      createTestNode({ self: 'n2', state: follower }).call('n5', 'AreYouNormal').effects,
    ).toEqual(['AN2', 'send n5 AreYouNormalReply yes', 'set silence 1050']);
  });

  it('LA1 ignores a reply with an old call ID, from the wrong node or with no pending call', () => {
    const node = createTestNode({ self: 'n3' }).start();
    expect(node.receiveReply('n4', 'AreYouThereReply', { call: -1 }).effects.at(-1)).toBe('LA1');
    expect(node.receiveReply('n5', 'AreYouThereReply').effects.at(-1)).toBe('LA1');
    expect(
      createTestNode({ self: 'n3', state: follower }).receiveReply('n4', 'HaltReply').effects,
    ).toEqual(['LA1']);
  });
});

describe('Check and Timeout', () => {
  it('CK1 to CK4: a not-NORMAL reply triggers an election, but a timeout does not', () => {
    const node = createTestNode({ self: 'n3', nodes: 3, state: leading }).fireTimer('check');
    expect(node.effects).toEqual([
      'set check 1000',
      'CK1',
      'send n1 AreYouNormal',
      'set callWait 50',
    ]);
    node.fireTimer('callWait');
    expect(node.effects.slice(4)).toEqual(['CK4', 'send n2 AreYouNormal', 'set callWait 50']);
    node.receiveReply('n2', 'AreYouNormalReply', { normal: false });
    expect(node.effects).toContain('CK3');
    expect(node.s.stage).toBe('halting');

    const healthy = createTestNode({
      self: 'n2',
      nodes: 2,
      state: { ...leading, c: 'n2' },
    }).fireTimer('check');
    healthy.receiveReply('n1', 'AreYouNormalReply', { normal: true });
    expect(healthy.effects.slice(-1)).toEqual(['CK2']);
    expect(healthy.s).toMatchObject({ s: 'NORMAL', stage: null });
  });

  it('TO1 TO2 calls a silent coordinator and keeps it if it replies', () => {
    const node = createTestNode({ self: 'n2', state: follower }).fireTimer('silence');
    expect(node.effects).toEqual(['TO1', 'send n5 AreYouThere', 'set pingWait 50']);
    node.receiveReply('n5', 'AreYouThereReply');
    expect(node.effects.slice(3)).toEqual(['TO2', 'set silence 1050']);
  });

  it('TO3 starts an election if the coordinator does not reply, unless one is in progress', () => {
    const node = createTestNode({ self: 'n2', state: follower })
      .fireTimer('silence')
      .fireTimer('pingWait');
    expect(node.effects.slice(3, 6)).toEqual(['TO3', 'attempt 2', 'AS1']);
    expect(node.fireTimer('pingWait').effects.slice(-1)).toEqual(['set callWait 50']);
  });

  it('TO4 a stalled node starts its own election', () => {
    expect(createTestNode({ self: 'n2', state: halted }).fireTimer('coordWait').effects[0]).toBe(
      'TO4',
    );
    const stuck = { s: 'REORGANIZATION', c: 'n2', h: 'n2' } as const;
    expect(createTestNode({ self: 'n2', state: stuck }).fireTimer('coordWait').effects[0]).toBe(
      'TO4',
    );
    expect(createTestNode({ self: 'n2', state: follower }).fireTimer('coordWait').effects).toEqual(
      [],
    );
    expect(createTestNode({ self: 'n3', state: leading }).fireTimer('silence').effects).toEqual([]);
  });
});
