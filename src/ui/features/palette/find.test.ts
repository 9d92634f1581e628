/** Shows what the palette and the library find, in which order, and the figures the palette reads. */
import { describe, expect, it } from 'vitest';
import { finder } from '../../lib/find';
import { askedIn } from '../../state/actions/nodeActs';

const LINES = [
  'Crash n3',
  'Crash the leader (n2)',
  'Pause n3',
  'Pause and choose what goes first n3: timers first',
  'Link n1 – n3: loss 20%',
  'All links: loss 20%',
  'Crash n13',
  'A fence at the bank',
];
const found = finder(LINES, (title) => ({ title }));

describe('what is typed finds', () => {
  it('the line that says just that, before longer ones', () => {
    expect(found('pause n3')[0]).toBe('Pause n3');
    expect(found('crash n3')[0]).toBe('Crash n3');
    expect(found('crash leader')).toEqual(['Crash the leader (n2)']);
    expect(found('loss 20%')[0]).toBe('All links: loss 20%');
  });

  it('a word with another ending or a letter missing, but no other word', () => {
    expect(found('fenced')).toEqual(['A fence at the bank']);
    expect(found('crsh n13')).toEqual(['Crash n13']);
    expect(found('zzz')).toEqual([]);
  });

  it('everything, in its own order, while nothing is typed', () => {
    expect(found('  ')).toEqual(LINES);
  });
});

describe('figures', () => {
  it('are percent with the sign or bare, a span with its unit', () => {
    expect(askedIn('loss 35%')).toEqual({ percent: 35, ms: 35 });
    expect(askedIn('loss 35 %')).toEqual({ percent: 35, ms: 35 });
    expect(askedIn('delay 12.5 ms')).toEqual({ percent: null, ms: 12.5 });
    expect(askedIn('jump 2 s')).toEqual({ percent: null, ms: 2000 });
    expect(askedIn('pause n3')).toEqual({ percent: null, ms: null });
  });
});
