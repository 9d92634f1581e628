/** The Shortcuts dialog (`?`): the current key bindings, and a switch for single-key shortcuts. */
import type { TFunction } from 'i18next';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { pageStore } from '../../state/stores/pageStore';
import type { KeyGroup } from '../../state/actions/pageActs';
import { pageActs } from '../../state/actions/pageActs';
import { isSingle, shortcutOf } from '../../lib/keys';
import { StripKey } from '../playback/StripKey';
import { TIMELINE_KEYS } from '../timeline/keys';

const GROUPS: readonly KeyGroup[] = ['time', 'nodes', 'network', 'timeline', 'page'];

/** Pointer gestures. Each has two texts: how to perform it and what it does. */
const GESTURES = [
  'select',
  'drag',
  'knife',
  'menu',
  'message',
  'wheel',
  'pan',
  'scrub',
  'finer',
] as const;

interface Line {
  readonly id: string;
  readonly keys: readonly string[];
  readonly words: string;
  /** True for a single letter, digit or symbol. The user can turn these shortcuts off. */
  readonly single: boolean;
}

function linesOf(group: KeyGroup, t: TFunction): readonly Line[] {
  if (group === 'timeline') {
    return TIMELINE_KEYS.map(({ id, shown, words }) => ({
      id,
      keys: [shown],
      words,
      single: false,
    }));
  }
  return pageActs
    .filter((act) => act.group === group && act.keys.length > 0)
    .map((act) => {
      const { shown, also } = shortcutOf(act);
      const keys = also === '' ? [shown] : [shown, also];
      return {
        id: act.id,
        keys,
        words: t(`key.${act.id}`),
        single: act.keys.slice(0, 1).some(isSingle),
      };
    });
}

export function KeysSheet(): ReactNode {
  const { t } = useTranslation();
  const singles = useStore(pageStore, (state) => state.singleKeys);
  return (
    <div className="keys">
      <label className="keys__switch">
        <input
          type="checkbox"
          checked={singles}
          onChange={(event) => pageStore.setState({ singleKeys: event.target.checked })}
        />
        {t('keys.singles')}
      </label>
      <div className="keys__groups">
        {GROUPS.map((group) => (
          <section key={group}>
            <h3>{t(`keys.${group}`)}</h3>
            <dl>
              {linesOf(group, t).map(({ id, keys, words, single }) => (
                <div key={id} className={single && !singles ? 'keys__off' : undefined}>
                  <dt>
                    {keys.map((key) => (
                      <kbd key={key}>{key}</kbd>
                    ))}
                  </dt>
                  <dd>{words}</dd>
                </div>
              ))}
            </dl>
          </section>
        ))}
        <section>
          <h3>{t('keys.hand')}</h3>
          <dl>
            {GESTURES.map((id) => (
              <div key={id} className="keys__gesture">
                <dt>{t(`hand.${id}.how`)}</dt>
                <dd>{t(`hand.${id}`)}</dd>
              </div>
            ))}
          </dl>
        </section>
      </div>
      <section className="keys__strip">
        <h3>{t('keys.strip')}</h3>
        <StripKey />
      </section>
      <p className="keys__rest">{t('keys.rest')}</p>
    </div>
  );
}
