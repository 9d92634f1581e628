/**
 * Unit tests for the handlers of textbook Bully. Each test gives a single node a message or
 * timeout, and checks its state and effects.
 */
import { describe, expect, it } from 'vitest';
import { createTestNode } from './singleNodeHarness';

const follower = { leader: 'n5' } as const;
const leading = { leader: 'n3' } as const;
const electing = { status: 'electing', leader: null } as const;
const waiting = { status: 'waiting', leader: null } as const;

describe('ST: start and restart', () => {
  it('ST1 the highest node announces itself without sending ELECTION', () => {
    expect(createTestNode({ self: 'n5', nodes: 3 }).effects).toEqual([]);
    expect(createTestNode({ self: 'n3', nodes: 3 }).start().effects).toEqual([
      'ST1',
      'attempt 3',
      'becomes leader (highest)',
      'believes n3',
      'send n1 COORDINATOR',
      'send n2 COORDINATOR',
    ]);
  });

  it('ST2 any other node sends ELECTION to the higher nodes only', () => {
    expect(createTestNode({ self: 'n3' }).start().effects).toEqual([
      'ST2',
      'EL2',
      'attempt 3',
      'becomes electing (started)',
      'believes nobody',
      'send n4 ELECTION',
      'send n5 ELECTION',
      'set okWait 50',
    ]);
  });

  it('compares nodes by rank, not by list position', () => {
    const reversedRank = (id: string): number => 10 - Number(id.slice(1));
    const sent = createTestNode({ self: 'n3', rank: reversedRank }).start().effects.slice(-3, -1);
    expect(sent).toEqual(['send n1 ELECTION', 'send n2 ELECTION']);
  });

  it('ST3 nodes adopt the initial leader without sending messages, and followers start the ping timer', () => {
    expect(createTestNode({ self: 'n5' }).startWithLeader('n5').effects).toEqual([
      'ST3',
      'becomes leader (seated)',
      'believes n5',
    ]);
    expect(createTestNode({ self: 'n1' }).startWithLeader('n5').effects).toEqual([
      'ST3',
      'becomes follower (seated)',
      'believes n5',
      'set ping 1000',
    ]);
    expect(createTestNode({ self: 'n1' }).startWithLeader(null).effects[0]).toBe('ST2');
  });
});

describe('ER: ELECTION', () => {
  it('ER1 replies OK and starts its own election', () => {
    const { effects, s } = createTestNode({ self: 'n4', state: follower }).receive(
      'n2',
      'ELECTION',
    );

    expect(effects.slice(0, 3)).toEqual(['ER1', 'send n2 OK', 'EL2']);
    expect(effects).toContain('send n5 ELECTION');
    expect(s).toMatchObject({ status: 'electing', leader: null });
  });

  it.each([
    ['electing', electing],
    ['waiting', waiting],
  ])('EL1 only replies OK while %s', (_, state) => {
    expect(createTestNode({ self: 'n4', state }).receive('n2', 'ELECTION').effects).toEqual([
      'ER1',
      'send n2 OK',
      'EL1',
    ]);
  });

  it('EL3 the highest node wins immediately and notifies all nodes', () => {
    const { effects } = createTestNode({ self: 'n3', nodes: 3, state: leading }).receive(
      'n1',
      'ELECTION',
    );

    expect(effects).toEqual([
      'ER1',
      'send n1 OK',
      'EL3',
      'attempt 3',
      'becomes leader (highest)',
      'believes n3',
      'send n1 COORDINATOR',
      'send n2 COORDINATOR',
    ]);
  });

  it('ER3 an ELECTION sent before the last announcement does not start an election', () => {
    const informed = createTestNode({ self: 'n4' }).receive('n5', 'COORDINATOR');
    informed.receive('n2', 'ELECTION');
    expect(informed.effects.slice(-2)).toEqual(['ER3', 'send n2 OK']);

    // The local time in these tests is 0. An ELECTION more than one OK timeout after the
    // announcement is not stale.
    const tie = createTestNode({ self: 'n4', state: { ...follower, announcedUs: -50_000 } });
    expect(tie.receive('n2', 'ELECTION').effects).toContain('ER3');
    const later = createTestNode({ self: 'n4', state: { ...follower, announcedUs: -50_001 } });
    expect(later.receive('n2', 'ELECTION').effects).toContain('EL2');
    // Setting the clock back must not stop a node from holding elections.
    const setBack = createTestNode({ self: 'n4', state: { ...follower, announcedUs: 1 } });
    expect(setBack.receive('n2', 'ELECTION').effects).toContain('EL2');
  });

  it('ER2 the leader replies with COORDINATOR if incumbent is "coordinator"', () => {
    const params = { incumbent: 'coordinator' } as const;
    const leader = createTestNode({ self: 'n3', state: leading, params });
    expect(leader.receive('n1', 'ELECTION').effects).toEqual(['ER2', 'send n1 COORDINATOR']);

    const other = createTestNode({ self: 'n3', state: follower, params });
    expect(other.receive('n1', 'ELECTION').effects[0]).toBe('ER1');
  });
});

describe('OK: replies to ELECTION', () => {
  it('OK1 an OK ends the candidacy', () => {
    const { effects, s } = createTestNode({ self: 'n2', state: electing }).receive('n4', 'OK');

    expect(effects).toEqual(['OK1', 'becomes waiting (answered)', 'set coordWait 150']);
    expect(s).toMatchObject({ status: 'waiting', leader: null });
  });

  it.each([
    ['waiting', waiting],
    ['leading', { leader: 'n2' }],
    ['following', follower],
  ])('OK2 ignores an OK while %s', (_, state) => {
    expect(createTestNode({ self: 'n2', state }).receive('n4', 'OK').effects).toEqual(['OK2']);
  });
});

describe('WN, CW: timeouts', () => {
  it('WN1 wins if no higher node replies, and notifies the lower nodes', () => {
    expect(createTestNode({ self: 'n3', state: electing }).fireTimer('okWait').effects).toEqual([
      'WN1',
      'becomes leader (silence)',
      'believes n3',
      'send n1 COORDINATOR',
      'send n2 COORDINATOR',
    ]);
  });

  it('WN1 notifies all nodes if announceTo is "all"', () => {
    const { effects } = createTestNode({
      self: 'n3',
      state: electing,
      params: { announceTo: 'all' },
    }).fireTimer('okWait');
    expect(effects.filter((line) => line.startsWith('send'))).toHaveLength(4);
  });

  it('CW1 starts a new election if no COORDINATOR arrives', () => {
    const { effects } = createTestNode({
      self: 'n3',
      state: { ...waiting, bids: 1 },
    }).fireTimer('coordWait');
    expect(effects.slice(0, 4)).toEqual([
      'CW1',
      'EL2',
      'attempt 8', // Elections are numbered as earlier elections * cluster size + node position, here 1 * 5 + 3.
      'becomes electing (noAnnouncement)',
    ]);
  });

  it('ignores a timeout that does not apply to the current status', () => {
    expect(createTestNode({ self: 'n3', state: follower }).fireTimer('okWait').effects).toEqual([]);
    expect(createTestNode({ self: 'n3', state: electing }).fireTimer('coordWait').effects).toEqual(
      [],
    );
    expect(createTestNode({ self: 'n3', state: leading }).fireTimer('ping').effects).toEqual([]);
  });
});

describe('CO: announcements', () => {
  it.each([
    ['following another', { leader: 'n4' }],
    ['leading', leading],
    ['electing', electing],
    ['waiting', waiting],
  ])('CO1 accepts COORDINATOR from a higher node while %s', (_, state) => {
    const { effects, s } = createTestNode({ self: 'n3', state }).receive('n5', 'COORDINATOR');

    expect(effects).toEqual([
      'CO1',
      'becomes follower (announced)',
      'believes n5',
      'set ping 1000',
    ]);
    expect(s).toMatchObject({ status: 'normal', leader: 'n5', awaitingPong: false });
  });

  it('CO2 starts an election on COORDINATOR from a lower node', () => {
    const { effects } = createTestNode({ self: 'n3', state: follower }).receive(
      'n2',
      'COORDINATOR',
    );
    expect(effects.slice(0, 2)).toEqual(['CO2', 'EL2']);
  });

  it('CO2 the highest node immediately overrides a lower coordinator', () => {
    const { effects } = createTestNode({ self: 'n5', state: { leader: 'n5' } }).receive(
      'n2',
      'COORDINATOR',
    );
    expect(effects.slice(0, 2)).toEqual(['CO2', 'EL3']);
    expect(effects).toContain('send n2 COORDINATOR');
  });
});

describe('PI, PO, SU: failure detection', () => {
  it('PI1 pings the leader and starts the ping timeout', () => {
    const node = createTestNode({ self: 'n1', state: follower }).fireTimer('ping');
    expect(node.effects).toEqual(['PI1', 'send n5 PING', 'set pingWait 50', 'set ping 1000']);
    expect(node.s.awaitingPong).toBe(true);
  });

  it('PI1 a second ping does not extend the deadline of the first', () => {
    const node = createTestNode({
      self: 'n1',
      state: { ...follower, awaitingPong: true },
    }).fireTimer('ping');
    expect(node.effects).toEqual(['PI1', 'send n5 PING', 'set ping 1000']);
  });

  it.each([
    ['leads', leading, 'PI2'],
    ['holds an election', electing, 'PI2'],
    ['follows another', follower, 'PI3'],
  ])('on PING, a node that %s applies rule %s', (_, state, rule) => {
    const { effects } = createTestNode({ self: 'n3', state }).receive('n1', 'PING');
    expect(effects).toEqual(rule === 'PI2' ? ['PI2', 'send n1 PONG'] : ['PI3']);
  });

  it('PO1 accepts a PONG only from the leader and only while waiting for one', () => {
    const expecting = { ...follower, awaitingPong: true };
    const node = createTestNode({ self: 'n1', state: expecting }).receive('n5', 'PONG');
    expect(node.effects).toEqual(['PO1']);
    expect(node.s.awaitingPong).toBe(false);
    expect(createTestNode({ self: 'n1', state: expecting }).receive('n4', 'PONG').effects).toEqual([
      'PO2',
    ]);
    expect(createTestNode({ self: 'n1', state: follower }).receive('n5', 'PONG').effects).toEqual([
      'PO2',
    ]);
  });

  it('SU1 suspects a silent leader but still sends it ELECTION', () => {
    const { effects, s } = createTestNode({
      self: 'n3',
      state: { ...follower, awaitingPong: true },
    }).fireTimer('pingWait');
    expect(effects.slice(0, 2)).toEqual(['SU1', 'EL2']);
    expect(effects).toContain('send n5 ELECTION');
    expect(s.awaitingPong).toBe(false);
  });

  it('SU2 with the shortcut, the second-highest node wins without sending ELECTION', () => {
    const params = { shortcut: true };
    const second = createTestNode({ self: 'n4', state: follower, params }).fireTimer('pingWait');
    expect(second.effects.slice(0, 4)).toEqual([
      'SU1',
      'SU2',
      'attempt 4',
      'becomes leader (onlyDeadAbove)',
    ]);
    expect(
      createTestNode({ self: 'n3', state: follower, params }).fireTimer('pingWait').effects,
    ).not.toContain('SU2');
    const other = createTestNode({ self: 'n4', state: electing, params }).fireTimer('pingWait');
    expect(other.effects).toEqual(['SU1', 'EL1']);
  });
});
