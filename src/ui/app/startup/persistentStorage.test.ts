/** Persistent storage is requested when the user first has work to lose. */
import { expect, it, vi } from 'vitest';
import { writeDraft } from '../../pages/code/drafts/draftStorage';
import { installFakeBrowser } from '../../lib/testing/fakeBrowser';
import { storedHomework } from '../../state/stores/storedHomework';

installFakeBrowser();

const DRAFT = { id: 'a', name: 'a.py', source: 'pass', editedAt: 0 };

it.each<[string, (isOnlyCopy: boolean) => unknown]>([
  ['answers', (isOnlyCopy) => storedHomework.at('a').save({}, isOnlyCopy)],
  ['a program', (isOnlyCopy) => writeDraft(DRAFT, {}, isOnlyCopy)],
])('asks once when it saves the only copy of %s', (_, save) => {
  const persist = vi.fn<() => Promise<boolean>>().mockRejectedValue(new Error('Refused'));
  vi.stubGlobal('navigator', { storage: { persist } });
  save(false);
  expect(persist).not.toHaveBeenCalled();
  save(true);
  save(true);
  expect(persist).toHaveBeenCalledOnce();
});
