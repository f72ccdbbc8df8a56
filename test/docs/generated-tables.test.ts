import { findExport } from '../../scripts/generated-tables';

const fileOf = (reference: string): string => findExport(reference).declaration.getSourceFile().fileName;

it('a page cannot ask for a name that two modules use for different interfaces', () => {
  expect(() => findExport('YandexMasters')).toThrow('"YandexMasters of kvorum/yandex"');
});

it('a page gets the interface of the module that it names, or the only one', () => {
  expect(fileOf('YandexMasters of kvorum/yandex')).toContain('/lib/yandex/');
  expect(fileOf('YandexCloudProps')).toContain('/lib/yandex/');
});
