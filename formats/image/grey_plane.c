/* SPDX-License-Identifier: Apache-2.0 */
#include "grey_plane.h"

/* Three sigmas. */
#define RADIUS_MAX 12

struct kernel {
    int radius;
    float weights[RADIUS_MAX + 1]; /* By distance. */
};

static int within(int at, int len)
{
    if (at < 0) {
        return 0;
    }
    return at < len ? at : len - 1;
}

/* e to the power of -x. Linking libm would slow the start of every command. */
static float decay(float x)
{
    float power = 1 - x / 1024;

    for (int i = 0; i < 10; i++) {
        power *= power;
    }
    return power;
}

static struct kernel kernel_of(float sigma)
{
    struct kernel kernel = {.radius = (int)(3 * sigma) + 1};
    float sum = -1; /* The middle counts once. */

    for (int i = 0; i <= kernel.radius; i++) {
        kernel.weights[i] = decay((float)(i * i) / (2 * sigma * sigma));
        sum += 2 * kernel.weights[i];
    }
    for (int i = 0; i <= kernel.radius; i++) {
        kernel.weights[i] /= sum;
    }
    return kernel;
}

static float blur_at(const float *row, int len, const struct kernel *kernel,
                     int x)
{
    float sum = kernel->weights[0] * row[x];

    for (int i = 1; i <= kernel->radius; i++) {
        sum += kernel->weights[i] *
               (row[x < i ? 0 : x - i] + row[x + i < len ? x + i : len - 1]);
    }
    return sum;
}

/* Blurs the rows and writes them as columns. */
static void blur_rows(const struct fmt_plane *plane,
                      const struct kernel *kernel, float *out)
{
    const float *row = plane->pixels;

    for (int y = 0; y < plane->height; y++, row += plane->width) {
        for (int x = 0; x < plane->width; x++) {
            out[x * plane->height + y] = blur_at(row, plane->width, kernel, x);
        }
    }
}

float fmt_plane_sample(const struct fmt_plane *plane, float x, float y)
{
    const int left = within((int)x, plane->width);
    const int right = within(left + 1, plane->width);
    const int top = within((int)y, plane->height);
    const float *upper = plane->pixels + (ptrdiff_t)top * plane->width;
    const float *lower = top + 1 < plane->height ? upper + plane->width : upper;
    const float dx = x < 0 ? 0 : x - (float)left;
    const float dy = y < 0 ? 0 : y - (float)top;
    const float above = upper[left] + dx * (upper[right] - upper[left]);
    const float below = lower[left] + dx * (lower[right] - lower[left]);

    return above + dy * (below - above);
}

void fmt_plane_blur(const struct fmt_plane *plane, float sigma, float *spare)
{
    const struct kernel kernel = kernel_of(sigma);
    const struct fmt_plane turned = {plane->height, plane->width, spare};

    blur_rows(plane, &kernel, spare);
    blur_rows(&turned, &kernel, plane->pixels);
}

void fmt_plane_halve(const struct fmt_plane *plane, struct fmt_plane *half)
{
    half->width = plane->width / 2;
    half->height = plane->height / 2;
    for (int y = 0; y < half->height; y++) {
        for (int x = 0; x < half->width; x++) {
            half->pixels[y * half->width + x] =
                plane->pixels[2 * y * plane->width + 2 * x];
        }
    }
}
