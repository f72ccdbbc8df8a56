import { secretsInText } from '../../lib/existing/secret-text';

const secretsOf = (text: string): readonly string[] =>
  secretsInText(text).map(({ start, end }) => text.slice(start, end));

describe('secretsInText', () => {
  it('keeps the tail of a secret that contains another one', () => {
    const url = 'postgres://app:inner-secret@db/tail';
    expect(secretsOf(`password=${url} next`)).toEqual([url]);
  });

  it('extends a secret to the end of one that overlaps it', () => {
    const key = '-----BEGIN PRIVATE KEY-----\nnot a key\n-----END PRIVATE KEY-----';
    expect(secretsOf(`token=head${key} next`)).toEqual([`head${key}`]);
  });

  it('does not join separate secrets', () => {
    expect(secretsOf('password=first postgres://app:second@db/tail')).toEqual(['first', 'second']);
  });
});

describe('the names of secrets in a script', () => {
  it('finds a secret after an empty variable', () => {
    expect(secretsOf('PASSPHRASE= PASSWORD="hunter22"')).toEqual(['hunter22']);
  });

  it('does not take the path of a private key for a secret', () => {
    expect(secretsOf('ansible-playbook --private-key=deploy.pem')).toEqual([]);
  });
});
