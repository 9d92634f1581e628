export { TextWithCode } from '../../components/TextWithCode';
