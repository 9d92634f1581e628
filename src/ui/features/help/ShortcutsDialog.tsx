/** The Shortcuts dialog (`?`): the current key bindings, and a switch for single-key shortcuts. */
import type { TFunction } from 'i18next';
import type { ReactNode } from 'react';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { pageStore } from '../../state/stores/globalUiStore';
import type { ShortcutGroup } from '../../state/actions/pageActionTypes';
import { pageActionList } from '../../state/actions/pageActions';
import { localizeKeyNames, isSingleKeyShortcut, formatShortcut } from '../../lib/keyboardShortcuts';
import { LeaderBarLegend } from '../playback/LeaderBarLegend';
import { Checkbox } from '../../components/forms/Checkbox';
import { TabList, TabPanel, Tabs } from '../../components/Tabs';

const TABS = ['playback', 'cluster', 'general', 'gestures', 'markers'] as const;

/**
 * The pointer gestures listed in the Shortcuts dialog. Each has one text for how to perform it and
 * one for what it does.
 */
const GESTURES = [
  'select',
  'drag',
  'cut',
  'heal',
  'menu',
  'message',
  'wheel',
  'pan',
  'scrub',
  'finer',
] as const;

interface ShortcutRow {
  readonly id: string;
  readonly keys: readonly string[];
  readonly words: string;
  /** True for a single letter, digit or symbol. The user can turn these shortcuts off. */
  readonly single: boolean;
}

function getShortcutRows(group: ShortcutGroup, t: TFunction): readonly ShortcutRow[] {
  return pageActionList
    .filter((action) => action.group === group && action.keys.length > 0)
    .map((action) => {
      const { shown, alternative } = formatShortcut(action);
      const keys = alternative === '' ? [shown] : [shown, alternative];
      return {
        id: action.id,
        keys,
        words: t(`key.${action.id}`),
        single: action.keys.slice(0, 1).some(isSingleKeyShortcut),
      };
    });
}

export function ShortcutsDialog(): ReactNode {
  const { t } = useTranslation();
  const [tab, setTab] = useState<(typeof TABS)[number]>('playback');
  return (
    <Tabs selected={tab} onSelect={setTab}>
      <TabList
        label={t('keys.title')}
        tabs={TABS.map((id) => ({ id, label: t(`keys.tab.${id}`) }))}
      />
      <TabPanel id={tab} className="column keys">
        {tab === 'playback' && <KeyGroups groups={['time']} />}
        {tab === 'cluster' && <KeyGroups groups={['nodes', 'network']} />}
        {tab === 'general' && <KeyGroups groups={['page']} />}
        {tab === 'gestures' && <Gestures />}
        {tab === 'markers' && (
          <section className="stack keys__strip">
            <h3>{t('keys.strip')}</h3>
            <LeaderBarLegend />
          </section>
        )}
      </TabPanel>
    </Tabs>
  );
}

function KeyGroups({ groups }: { readonly groups: readonly ShortcutGroup[] }): ReactNode {
  const { t } = useTranslation();
  const singleKeysEnabled = useStore(pageStore, (state) => state.singleKeys);
  return (
    <>
      {groups.map((group) => (
        <section key={group}>
          <h3>{t(`keys.${group}`)}</h3>
          <dl>
            {getShortcutRows(group, t).map(({ id, keys, words, single }) => (
              <div
                key={id}
                className={single && !singleKeysEnabled ? 'muted keys__off' : undefined}
              >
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
      <div className="row row--spread divided keys__foot">
        <Checkbox
          label={t('keys.singles')}
          checked={singleKeysEnabled}
          onChange={(singleKeys) => pageStore.setState({ singleKeys })}
        />
        <p className="muted">{t('keys.rest')}</p>
      </div>
    </>
  );
}

function Gestures(): ReactNode {
  const { t } = useTranslation();
  return (
    <section>
      <h3>{t('keys.hand')}</h3>
      <dl>
        {GESTURES.map((id) => (
          <div key={id}>
            <dt>{localizeKeyNames(t(`hand.${id}.how`))}</dt>
            <dd>{localizeKeyNames(t(`hand.${id}`))}</dd>
          </div>
        ))}
      </dl>
    </section>
  );
}
