import { expect, it } from 'vitest'
import { homeFolder } from './home.ts'

const env = { HOME: 'C:\\msys', HOMEDRIVE: 'H:', HOMEPATH: '\\me', USERPROFILE: 'C:\\Users\\me' }
const kubeconfigIn = (home: string): string => `${home}\\.kube\\config`

it.each([
  [[kubeconfigIn('C:\\msys'), kubeconfigIn('H:\\me'), kubeconfigIn('C:\\Users\\me')], 'C:\\msys'],
  [['C:\\msys', kubeconfigIn('H:\\me'), kubeconfigIn('C:\\Users\\me')], 'H:\\me'],
  [['C:\\msys', 'H:\\me', kubeconfigIn('C:\\Users\\me')], 'C:\\Users\\me'],
  [['H:\\me', 'C:\\Users\\me'], 'C:\\Users\\me'],
  [[], 'C:\\msys'],
])(
  'on Windows, when the paths %j exist, uses %s as kubectl does',
  (existingPaths: readonly string[], home) => {
    expect(homeFolder(env, 'win32', path => existingPaths.includes(path))).toBe(home)
  },
)

it('uses only HOME on other systems', () => {
  expect(homeFolder({ ...env, HOME: '/home/me' }, 'darwin', () => false)).toBe('/home/me')
})
