/** Lists the draft lessons stored on this device, to open or delete them. */
import { Plus, Trash2 } from 'lucide-react';
import type { ReactNode } from 'react';
import { useId, useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { useApp } from '../../state/context/app';
import { leaveSheet } from '../../state/actions/leaveSheet';
import { Press } from '../../components/Press';
import { isWritten } from '../../state/stores/lessonStore';
import { desk, nameOf, offerBack } from './ourDesk';
import { turnDesk } from './turnDesk';
import { deviceDrawer } from './deviceDrawer';
import { coversIn, takeOut } from './drawer';

/** Rereads the stored drafts whenever storage may have changed. */
function useKept(): ReturnType<typeof coversIn> {
  const revision = useStore(desk.store, (state) => state.revision);
  // oxlint-disable-next-line react-hooks/exhaustive-deps -- the storage changes with every revision
  return useMemo(() => coversIn(deviceDrawer), [revision]);
}

export function LessonList({ onOpened }: { readonly onOpened: () => void }): ReactNode {
  const { t } = useTranslation();
  const { covers, damaged } = useKept();
  const open = useStore(desk.store, (state) => state.id);
  const throwAway = (id: string): void => {
    // Take the open draft from memory, because the browser may have failed to store its latest
    // changes.
    const draft = id === open ? desk.store.getState().draft : takeOut(deviceDrawer, id)?.draft;
    desk.throwAway(id);
    if (draft !== undefined) offerBack('writing.thrownAway', draft);
  };
  return (
    <>
      <ul className="writing__kept">
        {covers.map(({ id, title: given, scenes, hasFile }) => {
          const title = nameOf(given);
          return (
            <li key={id}>
              <button
                type="button"
                className="entry"
                {...(id === open && { 'aria-current': true })}
                onClick={() => {
                  if (id !== open) desk.open(id);
                  onOpened();
                }}
              >
                <span dir="auto" className="entry__title">
                  {title}
                </span>{' '}
                <span className="entry__of">
                  {t('writing.scenesOf', { count: scenes })}
                  {!hasFile && ` · ${t('writing.notDownloaded')}`}
                </span>
              </button>
              <Press
                label={t('writing.throwAway', { title })}
                icon={Trash2}
                iconSize={16}
                onPress={() => throwAway(id)}
              />
            </li>
          );
        })}
      </ul>
      {damaged.length > 0 && <p>{t('writing.damaged', { count: damaged.length })}</p>}
    </>
  );
}

/** The draft list as shown in the library, with a button to start a new lesson. */
export function YourLessons(): ReactNode {
  const { t } = useTranslation();
  const app = useApp();
  const id = useId();
  const open = (): void => {
    leaveSheet();
    if (!isWritten(app.stores.lesson.getState())) turnDesk(app);
  };
  return (
    <section aria-labelledby={id}>
      <h3 id={id}>{t('writing.others')}</h3>
      <LessonList onOpened={open} />
      <Press
        className="button--outlined"
        label={t('writing.new')}
        icon={Plus}
        iconSize={18}
        onPress={() => {
          desk.begin();
          open();
        }}
      >
        {t('writing.new')}
      </Press>
    </section>
  );
}
