/** The scenarios that the user has saved in this browser, latest first, each with its actions. */
import { Ellipsis } from 'lucide-react';
import type { ReactNode } from 'react';
import { useCallback, useId, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { Button } from '../../components/Button';
import { DropdownButton, MenuItem } from '../../components/Menu';
import { hasTemporaryStorage } from '../../lib/detectHosting';
import { formatDay } from '../../lib/labels/formatDay';
import { useApp } from '../../state/context/appContext';
import { useDraftChanges } from '../../state/drafts/browserDrafts';
import type { ScenarioSummary } from '../../state/drafts/scenarioStorage';
import { isHeldInTab, listScenarios, scenarioStorage } from '../../state/drafts/scenarioStorage';
import { DrawnThumbnail } from '../thumbnails/Thumbnail';
import { openSavedScenario, SCENARIO_ACTIONS } from './scenarioActions';
import './myScenarios.css';

const LATEST_COUNT = 3;

interface Props {
  readonly heading: 'h2' | 'h3';
  /** Lists only the scenarios whose name or algorithm has all these words. */
  readonly query?: string;
}

export function MyScenarios({ heading: Heading, query = '' }: Props): ReactNode {
  const { t } = useTranslation();
  const titleId = useId();
  const title = useRef<HTMLHeadingElement>(null);
  const [showsAll, setShowsAll] = useState(false);
  useDraftChanges(scenarioStorage);
  const { covers, damaged } = listScenarios();
  const words = query.toLowerCase().split(/\s+/);
  const found = covers.filter((one) =>
    words.every((word) => `${one.title} ${one.algorithm}`.toLowerCase().includes(word)),
  );
  if (found.length + damaged.length === 0) return null;
  return (
    <section className="my-scenarios" aria-labelledby={titleId}>
      <Heading id={titleId} ref={title} tabIndex={-1}>
        {t('mine.title')}
      </Heading>
      <ul>
        {(showsAll ? found : found.slice(0, LATEST_COUNT)).map((one) => (
          <Row
            key={one.id}
            summary={one}
            onDelete={() => requestAnimationFrame(() => title.current?.focus())}
          />
        ))}
      </ul>
      {found.length > LATEST_COUNT && (
        <Button variant="link" expanded={showsAll} onPress={() => setShowsAll(!showsAll)}>
          {showsAll ? t('mine.showFewer') : t('mine.showAll', { count: found.length })}
        </Button>
      )}
      {damaged.length > 0 && <p className="note">{t('mine.damaged', { count: damaged.length })}</p>}
      <p className="note">{t(hasTemporaryStorage() ? 'storage.temporary' : 'mine.where')}</p>
    </section>
  );
}

interface RowProps {
  readonly summary: ScenarioSummary;
  readonly onDelete: () => void;
}

function Row({ summary, onDelete }: RowProps): ReactNode {
  const { t, i18n } = useTranslation();
  const app = useApp();
  const { session, stores } = app.router.apps.simulate;
  const { id, title: name, algorithm, comments: count, atMs } = summary;
  const isOpen = useStore(stores.player, () => session.savedAs?.id === id);
  const facts = [
    algorithm,
    count > 0 && t('mine.comments', { count }),
    formatDay(atMs, i18n.language),
  ];
  const draw = useCallback(
    async () => (await import('./drawSavedScenario')).drawSavedScenario(id),
    [id],
  );
  return (
    <li className="card" aria-current={isOpen || undefined}>
      <button type="button" className="bare-button" onClick={() => void openSavedScenario(app, id)}>
        <DrawnThumbnail key={atMs} load={draw} />
        <span className="my-scenarios__text">
          <span className="strong" dir="auto">
            {name}
          </span>{' '}
          <span className="note">{facts.filter(Boolean).join(', ')}</span>
          {isHeldInTab(id) && <span className="error-text"> {t('mine.notSaved')}</span>}
        </span>
      </button>
      <DropdownButton
        label={t('mine.more', { name })}
        icon={Ellipsis}
        items={Object.entries(SCENARIO_ACTIONS).map(([action, run]) => (
          <MenuItem
            key={action}
            label={t(`mine.do.${action}` as string)}
            onAction={() => {
              void run(app, id);
              if (action === 'delete') onDelete();
            }}
          />
        ))}
      />
    </li>
  );
}
