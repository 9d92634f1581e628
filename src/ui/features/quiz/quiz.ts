/** One sitting of Quiz me: its questions and its score. It moves the playhead, and never changes the run. */
import { createStore } from 'zustand/vanilla';
import { hashText } from '../../../lib/rollingHash';
import { stringifySorted } from '../../../scenario/schema/canonicalKeyOrder';
import type { Playhead } from '../../../session/types';
import type { App } from '../../state/context/appContext';
import { clearSelection } from '../../state/stores/selectionStore';
import { closeQuiz } from '../../state/stores/quizStore';
import { interruptedQuizStore } from './interruptedQuiz';
import type { Question } from './questions';
import { findNextQuestion } from './questions';
import {
  computeAnswerPosition,
  getQuestionPosition,
  playToPosition,
  seekToPosition,
} from './quizPositions';

/** `paused`: the user has moved the playhead or changed the run. A `choice` of null is a skip. */
export type QuizView =
  | { readonly phase: 'moving' | 'paused' | 'done' }
  | { readonly phase: 'asking'; readonly question: Question }
  | { readonly phase: 'answered'; readonly question: Question; readonly choice: number | null };

export class Quiz {
  readonly view = createStore<QuizView>(() => ({ phase: 'paused' }));
  readonly score = createStore(() => ({ streak: 0, best: 0, right: 0, answered: 0, skipped: 0 }));
  /** The questions whose answers have been shown since the run last changed, in event order. */
  private asked: readonly Question[] = [];
  /** The events of those questions, also after a rewind. Only a first answer scores. */
  private readonly revealed = new Set<number>();
  /** Where the quiz left the run. */
  private place: Playhead & { readonly revision: number };

  constructor(public app: App) {
    this.place = { ...app.session.playhead, revision: app.session.revision };
  }

  private show(view: QuizView): void {
    this.place = { ...this.app.session.playhead, revision: this.app.session.revision };
    this.view.setState(view, true);
  }

  private ask(question: Question): void {
    this.asked = this.asked.filter(({ step }) => step.event.number < question.step.event.number);
    clearSelection(this.app.stores.selection);
    this.show({ phase: 'asking', question });
  }

  playToNextQuestion(): void {
    const { session, controls } = this.app;
    controls.finishAnimation();
    this.asked = this.asked.filter(({ step }) => step.event.number < session.playhead.event);
    const question = findNextQuestion(session, this.asked);
    this.show({ phase: question === undefined ? 'done' : 'moving' });
    if (question === undefined) controls.pause();
    else playToPosition(this.app, getQuestionPosition(session, question), () => this.ask(question));
  }

  private identifyRun(): number {
    return hashText(stringifySorted(this.app.session.toScenario()));
  }

  readonly interrupt = (): void => {
    const [score, revealed] = [this.score.getState(), [...this.revealed]];
    if (score.answered > 0) interruptedQuizStore.save({ run: this.identifyRun(), score, revealed });
  };

  /** Returns false if no quiz was interrupted on this run. */
  resume(): boolean {
    const saved = interruptedQuizStore.read();
    if (saved?.run !== this.identifyRun()) return false;
    interruptedQuizStore.clear();
    this.score.setState(saved.score);
    for (const event of saved.revealed) this.revealed.add(event);
    return true;
  }

  restart(): void {
    this.revealed.clear();
    this.score.setState({ streak: 0, right: 0, answered: 0, skipped: 0 });
    this.app.controls.toStart();
    this.playToNextQuestion();
  }

  answer(choice: number | null): void {
    const view = this.view.getState();
    if (view.phase !== 'asking') return;
    const { question } = view;
    const event = question.step.event.number;
    if (!this.revealed.has(event))
      this.score.setState(({ streak, best, right, answered, skipped }) => {
        if (choice === null) return { skipped: skipped + 1 };
        if (choice !== question.answer) return { streak: 0, answered: answered + 1 };
        return {
          streak: streak + 1,
          best: Math.max(best, streak + 1),
          right: right + 1,
          answered: answered + 1,
        };
      });
    this.revealed.add(event);
    this.asked = [...this.asked, question];
    this.show({ phase: 'answered', question, choice });
    this.playAnswer();
  }

  playAnswer(): void {
    const view = this.view.getState();
    if (view.phase !== 'answered') return;
    const { session } = this.app;
    seekToPosition(session, getQuestionPosition(session, view.question));
    playToPosition(this.app, computeAnswerPosition(session, view.question, this.asked), () =>
      this.show(view),
    );
  }

  /** What a presenter's Next does. */
  readonly advance = (): void => {
    const { phase } = this.view.getState();
    if (phase === 'asking') this.answer(null);
    else if (phase === 'done') closeQuiz();
    else if (phase === 'moving' && this.app.stores.player.getState().moving)
      this.app.controls.finishAnimation();
    else this.playToNextQuestion();
  };

  /** Asks the last answered question again. */
  readonly goBack = (): void => {
    const question = this.asked.at(-1);
    if (question === undefined) return;
    const { session, controls } = this.app;
    seekToPosition(session, getQuestionPosition(session, question));
    this.ask(question);
    controls.pause();
  };

  /** Catches up with what the user did outside the quiz: a fault, a seek, a step or Play. */
  follow(app: App): void {
    const { playhead } = app.session;
    const { playing, moving } = app.stores.player.getState();
    const { phase } = this.view.getState();
    const hasMoved = playhead.event !== this.place.event || playhead.us !== this.place.us;
    if (app !== this.app || app.session.revision !== this.place.revision) {
      this.app = app;
      this.asked = [];
      this.revealed.clear();
      this.show({ phase: 'paused' });
    } else if (phase === 'done' && playhead.event >= this.place.event) return;
    else if (phase === 'asking' && playhead.event === this.place.event + 1)
      return this.answer(null);
    else if (!moving && (hasMoved || phase === 'moving')) this.show({ phase: 'paused' });
    if (playing) this.advance();
  }
}
