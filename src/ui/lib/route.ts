/** What a URL of this site names. */
import { formatShortLink, parseShortLink } from '../../scenario/links/shortLinks';

/** The views that list material and show no run. */
export type IndexView = 'learn' | 'practice' | 'teach' | 'grade';

export type LessonRoute =
  | { readonly kind: 'lesson' | 'lecture' | 'review'; readonly id: string }
  | { readonly kind: 'practice'; readonly id: string; readonly instance?: string | undefined }
  | { readonly kind: 'hostedLesson'; readonly path: string }
  | { readonly kind: 'lessonLink' | 'submission'; readonly fragment: string };

export interface RunRoute {
  readonly kind: 'run';
  /** A share link, or a reference to a stored run. It may be invalid. */
  readonly fragment: string;
  /** Set if the run has a lab's code: a built-in assignment's ID, or empty for a file. */
  readonly lab?: string | undefined;
}

export type Route =
  | { readonly kind: 'start' | 'code' }
  | { readonly kind: 'index'; readonly view: IndexView }
  | { readonly kind: 'scenario' | 'assignment'; readonly id: string }
  | LessonRoute
  | RunRoute;

export function parseRunRoute(hash: string): RunRoute {
  const [fragment = '', lab] = hash.split('&lab=');
  return { kind: 'run', fragment, lab };
}

/** A lesson's URL may end in the number of a scene, counted from 1. */
const SCENE = /[#&]scene=(\d+)$/;

export const findSceneNumber = (url: string): number | undefined =>
  Number(SCENE.exec(url)?.[1]) || undefined;

/** Returns the URL of a lesson's scene, or without `scene`, of the lesson. */
export function getSceneUrl(url: string, scene?: number): string {
  const lesson = url.replace(SCENE, '');
  return scene ? `${lesson}${lesson.includes('#') ? '&' : '#'}scene=${scene}` : lesson;
}

/** A fragment takes precedence over `?lesson=`. An unknown fragment is a run that will fail to load. */
export function parseRoute(url: { hash: string; search?: string }): Route {
  const hash = getSceneUrl(url.hash);
  if (hash.length <= 1) {
    const path = new URLSearchParams(url.search).get('lesson');
    return path === null ? { kind: 'start' } : { kind: 'hostedLesson', path };
  }
  const view = /^#(learn|practice|teach|grade)=?(&|$)/.exec(hash)?.[1] as IndexView | undefined;
  if (view !== undefined) return { kind: 'index', view };
  if (/^#review(=|$)/.test(hash)) return { kind: 'review', id: hash.slice(8) };
  if (hash === '#code') return { kind: 'code' };
  if (hash.startsWith('#l=')) return { kind: 'lessonLink', fragment: hash };
  if (hash.startsWith('#h=')) return { kind: 'submission', fragment: hash };
  const material = parseShortLink(hash);
  if (hash.startsWith('#assignment=')) return material ?? { kind: 'assignment', id: '' };
  if (material?.kind !== 'practice') return material ?? parseRunRoute(hash);
  const instance = new URLSearchParams(hash).get('instance') || undefined;
  return { kind: 'practice', id: material.id, instance };
}

/** Returns the route's fragment, or the query of a hosted lesson. */
export function formatRoute(route: Route): string {
  switch (route.kind) {
    case 'start':
      return '';
    case 'code':
      return '#code';
    case 'index':
      return `#${route.view}`;
    case 'review':
      return `#review${route.id && '='}${route.id}`;
    case 'hostedLesson':
      return `?lesson=${encodeURIComponent(route.path)}`;
    case 'lessonLink':
    case 'submission':
      return route.fragment;
    case 'run':
      return route.lab === undefined ? route.fragment : `${route.fragment}&lab=${route.lab}`;
    case 'practice': {
      const suffix = route.instance ? `&instance=${encodeURIComponent(route.instance)}` : '';
      return formatShortLink('practice', route.id) + suffix;
    }
    default:
      return formatShortLink(route.kind, route.id);
  }
}

/** Returns the route's absolute URL. It keeps the query parameters of `base` that belong to the host. */
export function getRouteUrl(route: Route, base = window.location.href): string {
  const url = new URL(base);
  const parameters = url.search.slice(1).split('&');
  url.search = parameters.filter((parameter) => !parameter.startsWith('lesson=')).join('&');
  url.hash = '';
  return url.href + formatRoute(route).replace(/^\?/, url.search === '' ? '?' : '&');
}

/** True if the route names something that the link of a run could not bring back. */
export const namesPageOrMaterial = ({ kind }: Route): boolean =>
  kind !== 'start' && kind !== 'run' && kind !== 'scenario';

export const getIndexPage = (view: IndexView): 'learn' | 'teach' =>
  view === 'teach' || view === 'grade' ? 'teach' : 'learn';

export const getLabRoute = (lab: string): Route =>
  lab === '' ? { kind: 'code' } : { kind: 'assignment', id: lab };

/** Returns what others may see of a fragment: in place of a lab's run, only its assignment. */
export function hideLabCode(fragment: string): string {
  const { lab } = parseRunRoute(fragment);
  return lab === undefined ? fragment : formatRoute(getLabRoute(lab));
}
