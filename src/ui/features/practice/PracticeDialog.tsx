/** The list of practice topics, grouped by algorithm. Each has a link that a lecturer can hand out. */
import { Link } from 'lucide-react';
import type { ReactNode } from 'react';
import { useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import { useTranslation } from 'react-i18next';
import { homeworkPlayerTexts } from '../../../i18n/en/homeworkPlayer';
import { registerUiTranslations } from '../../../i18n/initTranslations';
import { groupBy } from '../../../lib/groupBy';
import { Button } from '../../components/Button';
import { copyFieldToClipboard } from '../../lib/clipboard';
import { generateSeed } from '../../lib/randomSeed';
import type { TopicSummary } from '../../state/catalog/lessons.precomputed';
import { practiceTopics } from '../../state/catalog/lessons.precomputed';
import { getAlgorithmName } from '../../state/context/algorithmName';
import { useApp } from '../../state/context/appContext';
import { formatPracticeFragment } from '../lesson/practiceUrl';
import './practice.css';

registerUiTranslations(homeworkPlayerTexts);

export function PracticeDialog(): ReactNode {
  const { t } = useTranslation();
  const { algorithms } = useApp();
  return (
    <>
      <p className="dialog__intro">{t('practice.intro')}</p>
      <div className="practice">
        {[...groupBy(practiceTopics, ({ algorithm }) => algorithm ?? '')].map(
          ([algorithm, group]) => (
            <section key={algorithm}>
              <h3>{getAlgorithmName(algorithms, algorithm)}</h3>
              <ul>
                {group.map((topic) => (
                  <Topic key={topic.id} topic={topic} />
                ))}
              </ul>
            </section>
          ),
        )}
      </div>
    </>
  );
}

function Topic({ topic: { id, title, about } }: { readonly topic: TopicSummary }): ReactNode {
  const { t } = useTranslation();
  const field = useRef<HTMLInputElement>(null);
  const [status, setStatus] = useState<string | null>(null);
  const url = window.location.href.split(/[?#]/, 1)[0] + formatPracticeFragment(id);
  const copy = async (): Promise<void> => {
    flushSync(() => setStatus(''));
    const isCopied = await copyFieldToClipboard(field.current);
    setStatus(t(isCopied ? 'practice.copied' : 'student.copyByHand'));
  };
  return (
    <li>
      <button
        type="button"
        className="practice__topic"
        // Going through the URL adds a history entry, so the browser's Back button leaves practice.
        onClick={() => (window.location.hash = formatPracticeFragment(id, generateSeed()))}
      >
        <strong>{title}</strong> <span>{about}</span>
      </button>
      <Button
        label={t('practice.copy', { title })}
        icon={Link}
        iconSize={18}
        onPress={() => void copy()}
      />
      {status !== null && (
        <input
          ref={field}
          className="field"
          aria-label={t('practice.link', { title })}
          readOnly
          value={url}
        />
      )}
      <p role="status">{status}</p>
    </li>
  );
}
