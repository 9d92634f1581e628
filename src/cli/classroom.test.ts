/**
 * Tests classroom serving: the choice of LAN address, the QR code, and the content that opens at
 * startup.
 */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { loadScenarioLink } from '../scenario/loadScenario';
import { listLanAddresses, resolveStartContent, renderQrCode } from './classroom';
import { createProcessIo } from './stdioAndFileAccess';

const folder = mkdtempSync(join(tmpdir(), 'conclave-class-'));
afterAll(() => rmSync(folder, { recursive: true }));

function file(name: string, document: object): string {
  writeFileSync(join(folder, name), JSON.stringify(document));
  return join(folder, name);
}

const io = createProcessIo(process.cwd());

describe('classroom URL', () => {
  const at = (address: string, family: 'IPv4' | 'IPv6' = 'IPv4') => ({
    address,
    family,
    internal: address.startsWith('127.'),
  });

  it('lists reachable addresses, most likely first', () => {
    const interfaces = {
      lo: [at('127.0.0.1')],
      docker0: [at('172.17.0.1')],
      tun0: [at('192.168.200.1')],
      eth0: [at('fe80::1', 'IPv6'), at('10.1.2.3')],
      eth1: [at('169.254.7.7'), at('203.0.113.9')],
      wlan0: [at('192.168.1.5')],
    };
    const expected = ['192.168.1.5', '10.1.2.3', '203.0.113.9', '172.17.0.1', '192.168.200.1'];
    expect(listLanAddresses(interfaces)).toEqual(expected);
    expect(listLanAddresses({ lo: [at('127.0.0.1')], gone: undefined })).toEqual([]);
  });

  it('renders as a QR code with three finder patterns', () => {
    const rows = renderQrCode('http://192.168.1.5:4173/').flatMap((line) => {
      const cells = [...line.matchAll(/\[(\d+);(\d+)m▀/g)];
      const draw = (half: 1 | 2, dark: string) =>
        cells.map((cell) => (cell[half] === dark ? '#' : ' ')).join('');
      return [draw(1, '30'), draw(2, '40')];
    });
    const mark = ['#######', '#     #', '# ### #', '# ### #', '# ### #', '#     #', '#######'];
    const size = rows[0]?.length ?? 0;
    const markAt = (x: number, y: number) => rows.slice(y, y + 7).map((row) => row.slice(x, x + 7));
    expect(markAt(2, 2)).toEqual(mark);
    expect(markAt(size - 9, 2)).toEqual(mark);
    expect(markAt(2, size - 9)).toEqual(mark);
  });
});

describe('startup content', () => {
  it('accepts a scenario from the library, a file or a share link', async () => {
    const ready = await resolveStartContent('raft/split-vote', io);
    const read = await loadScenarioLink(ready.address);
    expect(read.ok && read.value.scenario.name).toBe('Split vote');
    expect(await resolveStartContent(ready.address, io)).toEqual(ready);
    const own = file('own.json', { v: 2, algorithm: 'bully', nodes: 4 });
    const opened = await loadScenarioLink((await resolveStartContent(own, io)).address);
    expect(opened.ok && opened.value.scenario.nodes).toBe(4);
  });

  it("hides a scenario's speaker notes from the class", async () => {
    const own = file('notes.json', { v: 2, algorithm: 'bully', nodes: 4, notes: 'Ask first.' });
    const { address, addressForClass = '' } = await resolveStartContent(own, io);
    const opened = await Promise.all(
      [address, addressForClass].map((one) => loadScenarioLink(one)),
    );
    expect(opened.map((one) => one.ok && one.value.scenario.notes)).toEqual([
      'Ask first.',
      undefined,
    ]);
  });

  it("accepts a lesson and hides the teacher's notes from the class", async () => {
    const scenario = { v: 2, algorithm: 'bully', nodes: 3, notes: 'Ask first.' };
    const scenes = [{ title: 'One', scenario, say: 'Look.', notes: 'Wait.' }];
    const own = file('lesson.json', { v: 1, title: 'Mine', scenes });
    const { address, lesson } = await resolveStartContent(own, io);
    expect(address).toBe('?lesson=lesson.json');
    expect(lesson?.forTeacher).toMatch(/Ask first.*Wait/);
    expect(lesson?.forClass).not.toMatch(/notes|Ask first|Wait/);
    expect((await resolveStartContent('raft', io)).lesson?.forClass).toContain('"scenes"');
  });

  it('explains why an unknown name or an invalid lesson is rejected', async () => {
    await expect(resolveStartContent('nix', io)).rejects.toThrow(
      /scenario or lesson is named 'nix'.*list/s,
    );
    const broken = file('broken.json', { v: 1, title: 'Mine', scenes: [] });
    await expect(resolveStartContent(broken, io)).rejects.toThrow(/scenes/);
  });
});
