/** The dialog that shows what a backup would change, and restores it. */
import type { ReactNode } from 'react';
import { useCallback, useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { Button } from '../../components/Button';
import { Checkbox, Radio } from '../../components/forms/Checkbox';
import { ProblemList } from '../../components/ProblemList';
import type { Side } from '../../lib/backupRule';
import { useAsyncValue } from '../../lib/useAsyncValue';
import { alignGradings } from '../../pages/teach/grading/alignGradings';
import { isGradingItem } from '../../pages/teach/grading/gradingStorage';
import { backupFileStore } from '../../state/persistence/offerBackupFile';
import { pageStore } from '../../state/stores/globalUiStore';
import { showNotice } from '../../state/stores/noticeStore';
import { ChooseBackupButton } from './BackupDialog';
import type { Backup, Items } from './backupFile';
import { readBackup } from './backupFile';
import type { Choices, RestorePlan } from './planRestore';
import { nameItem, planRestore } from './planRestore';
import { readStoredItems, writeItems } from './storedItems';
import { getKind, omitKinds, StudentDataChoice, WorkList } from './WorkList';

const SIDES = ['own', 'offered'] as const;

const close = (): void => pageStore.setState({ dialog: null });

export function RestoreDialog(): ReactNode {
  const { t } = useTranslation();
  const { file } = useStore(backupFileStore);
  const read = useAsyncValue(
    useCallback(() => Promise.all([readBackup(file!), readStoredItems()]), [file]),
  );
  if (read === null) return <p role="status">{t('restore.reading')}</p>;
  const [backup, stored] = read;
  if (backup.ok) return <RestoreForm backup={backup.value} stored={stored.items} />;
  return (
    <div className="stack">
      <ProblemList problems={backup.problems} />
      <p>{t('restore.unchanged')}</p>
      <div className="row">
        <ChooseBackupButton />
      </div>
    </div>
  );
}

interface ChoiceProps {
  readonly plan: RestorePlan;
  readonly items: Items;
  readonly choices: Choices;
  readonly onPick: (ids: readonly string[], side: Side) => void;
}

function Copies({ plan: { copies }, choices, onPick }: ChoiceProps): ReactNode {
  const { t } = useTranslation();
  if (copies.size === 0) return null;
  return (
    <section className="stack stack--tight">
      <p>{t('restore.copies')}</p>
      {[...copies.keys()].map((key) => (
        <Checkbox
          key={key}
          label={nameItem(key, copies)}
          checked={choices.get(key) !== 'own'}
          onChange={(isOn) => onPick([key], isOn ? 'offered' : 'own')}
        />
      ))}
    </section>
  );
}

function Conflicts({ plan: { conflicts }, items, choices, onPick }: ChoiceProps): ReactNode {
  const { t } = useTranslation();
  if (conflicts.length === 0) return null;
  const ids = conflicts.map(({ id }) => id);
  const names = new Map<string, string>();
  for (const key of new Set(conflicts.map((one) => one.key)))
    names.set(key, nameItem(key, items) ?? t(`backup.kind.${getKind(key)}`));
  return (
    <section className="stack">
      <p>{t('restore.conflicts')}</p>
      {conflicts.length > 1 && (
        <div className="row">
          {SIDES.map((side) => (
            <Button key={side} variant="outlined" onPress={() => onPick(ids, side)}>
              {t(`restore.all.${side}`)}
            </Button>
          ))}
        </div>
      )}
      {conflicts.map((conflict) => (
        <fieldset key={conflict.id} className="stack stack--tight">
          <legend>{[names.get(conflict.key), conflict.label].filter(Boolean).join(': ')}</legend>
          {SIDES.map((side) => (
            <Radio
              key={side}
              name={conflict.id}
              label={t(`restore.side.${side}`, { value: conflict[side] })}
              checked={(choices.get(conflict.id) ?? conflict.suggested ?? 'own') === side}
              onChange={() => onPick([conflict.id], side)}
            />
          ))}
        </fieldset>
      ))}
    </section>
  );
}

function RestoreForm(props: { readonly backup: Backup; readonly stored: Items }): ReactNode {
  const { t } = useTranslation();
  const { items: offered, damaged, missing, isVerified } = props.backup;
  const [stored, setStored] = useState(props.stored);
  const items = useMemo(() => alignGradings(stored, offered), [stored, offered]);
  const [choices, setChoices] = useState<Choices>(new Map());
  const [omitted, setOmitted] = useState<readonly string[]>([]);
  const [problem, setProblem] = useState('');
  const plan = useMemo(
    () => planRestore(stored, omitKinds(items, omitted), choices),
    [stored, items, omitted, choices],
  );
  const { writes, outcomes, copies, conflicts } = plan;
  const listKeys = (outcome: string): readonly string[] =>
    [...outcomes.keys()].filter((key) => outcomes.get(key) === outcome);
  const updated = listKeys('updated');
  // Progress has no names, so it is listed only once.
  const isListed = (key: string): boolean =>
    getKind(key) === 'progress' && updated.some((one) => getKind(one) === 'progress');
  const changes = { added: listKeys('added').filter((key) => !isListed(key)), updated };
  const leftOut = [...damaged.keys(), ...listKeys('unreadable')];
  const hasOffers = writes.size + copies.size + conflicts.length > 0;
  const restore = async (): Promise<void> => {
    const { items: latest } = await readStoredItems();
    if ([...writes.keys()].some((key) => latest.get(key) !== stored.get(key))) {
      setStored(latest);
      setChoices(new Map());
      return setProblem(t('restore.outdated'));
    }
    // An open class would not show the restored submissions.
    const grading = [...writes.keys()].some(isGradingItem)
      ? await import('../../pages/teach/grading/gradingStore')
      : null;
    await writeItems(writes);
    if (grading?.gradingStore.getState().activity) grading.closeActivity();
    close();
    showNotice({ key: 'restore.done', values: {}, tone: 'done', way: null });
  };
  const fail = ({ message }: Error): void => setProblem(t('restore.failed', { why: message }));
  const onPick = (ids: readonly string[], side: Side): void =>
    setChoices(new Map([...choices, ...ids.map((id) => [id, side] as const)]));
  return (
    <div className="stack">
      {!isVerified && <p className="error-text">{t('restore.unverified')}</p>}
      {missing > 0 && <p className="error-text">{t('restore.missing', { count: missing })}</p>}
      {leftOut.length > 0 && (
        <section>
          <p className="error-text">{t('restore.leftOut', { count: leftOut.length })}</p>
          <WorkList items={new Map([...items, ...damaged])} keys={leftOut} />
        </section>
      )}
      {!hasOffers && omitted.length === 0 && <p role="status">{t('restore.nothing')}</p>}
      {(['added', 'updated'] as const).map(
        (outcome) =>
          changes[outcome].length > 0 && (
            <section key={outcome}>
              <p>{t(`restore.outcome.${outcome}`)}</p>
              <WorkList items={items} keys={changes[outcome]} />
            </section>
          ),
      )}
      <Copies {...{ plan, items, choices, onPick }} />
      <Conflicts {...{ plan, items, choices, onPick }} />
      {(hasOffers || omitted.length > 0) && (
        <StudentDataChoice items={items} omitted={omitted} onChange={setOmitted} />
      )}
      {problem !== '' && (
        <p className="error-text" role="alert">
          {problem}
        </p>
      )}
      <div className="row dialog__buttons">
        {hasOffers && (
          <Button variant="primary" onPress={() => void restore().catch(fail)}>
            {t('restore.confirm')}
          </Button>
        )}
        <Button variant="outlined" onPress={close}>
          {t('restore.cancel')}
        </Button>
      </div>
    </div>
  );
}
