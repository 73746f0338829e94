// SPDX-License-Identifier: UNLICENSED
pragma solidity 0.8.37;

import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {Sha512} from "./Sha512.sol";

/// Checks Ed25519 signatures (RFC 8032) of 32-byte messages, for which OP Mainnet has no precompile.
///
/// The verdicts are the JDK's: the equation without the cofactor, and S below the group's order. All input is public,
/// so nothing has to run in constant time.
library Ed25519 {
    uint256 private constant P = 2 ** 255 - 19;
    uint256 private constant ORDER = 2 ** 252 + 27742317777372353535851937790883648493;
    uint256 private constant D = 37095705934669439343138083508754565189542113879843219016388785533085940283555;
    uint256 private constant SQRT_MINUS_ONE =
        19681161376707505956807079304988542015446066515923890162744021073123829784752;
    uint256 private constant BASE_X = 15112221349535400772501151409588531511454012693041857206046113283949847762202;
    uint256 private constant BASE_Y = 46316835694926478169428394003475163141307993866256225615783033603165251855960;

    /// Extended coordinates: the point is (x / z, y / z), and t = x y / z.
    struct Point {
        uint256 x;
        uint256 y;
        uint256 z;
        uint256 t;
    }

    /// Whether the key is the canonical encoding of a point that is not of small order. Anybody can sign for those.
    function isUsable(bytes32 key) internal view returns (bool) {
        (bool isPoint, Point memory point) = _decode(key);
        if (!isPoint) return false;
        for (uint256 i = 0; i < 3; i++) {
            _add(point, point);
        }
        return point.x != 0;
    }

    /// Whether [S]B - [k]A is R. The caller has checked that the key is usable.
    function verify(bytes32 key, bytes32 message, bytes calldata signature) internal view returns (bool) {
        if (signature.length != 64) return false;
        bytes32 r = bytes32(signature[:32]);
        uint256 s = _reverse(uint256(bytes32(signature[32:])));
        (bool isPoint, Point memory a) = _decode(key);
        if (!isPoint || s >= ORDER) return false;
        return _encode(_combine(s, _challenge(r, key, message), _affine(P - a.x, a.y))) == r;
    }

    /// The hash as a little-endian number of 512 bits, modulo the order.
    function _challenge(bytes32 r, bytes32 key, bytes32 message) private pure returns (uint256) {
        (bytes32 low, bytes32 high) = Sha512.hash(r, key, message);
        uint256 twoTo256 = addmod(type(uint256).max, 1, ORDER);
        return addmod(_reverse(uint256(low)), mulmod(_reverse(uint256(high)), twoTo256, ORDER), ORDER);
    }

    /// [s]B + [k]point, with one chain of doublings for both (Shamir's trick).
    function _combine(uint256 s, uint256 k, Point memory point) private pure returns (Point memory sum) {
        Point[3] memory addends = [_affine(BASE_X, BASE_Y), point, _affine(BASE_X, BASE_Y)];
        _add(addends[2], point);
        sum = _affine(0, 1);
        for (uint256 bit = 1 << 252; bit != 0; bit >>= 1) {
            _add(sum, sum);
            uint256 choice = (s & bit == 0 ? 0 : 1) | (k & bit == 0 ? 0 : 2);
            if (choice != 0) _add(sum, addends[choice - 1]);
        }
    }

    /// Adds q to p in place (RFC 8032, 5.1.4). The formulas are complete: they double, too.
    function _add(Point memory p, Point memory q) private pure {
        unchecked {
            uint256 a = mulmod(p.y + P - p.x, q.y + P - q.x, P);
            uint256 b = mulmod(p.y + p.x, q.y + q.x, P);
            uint256 c = mulmod(mulmod(p.t, q.t, P), 2 * D, P);
            uint256 d = mulmod(2 * p.z, q.z, P);
            p.x = mulmod(b + P - a, d + P - c, P);
            p.y = mulmod(d + c, b + a, P);
            p.z = mulmod(d + P - c, d + c, P);
            p.t = mulmod(b + P - a, b + a, P);
        }
    }

    /// RFC 8032, 5.1.3. The two points with x = 0 are of small order, and refused with the rest.
    function _decode(bytes32 encoded) private view returns (bool isPoint, Point memory point) {
        uint256 number = _reverse(uint256(encoded));
        uint256 y = number & (2 ** 255 - 1);
        if (y >= P) return (false, point);
        uint256 yy = mulmod(y, y, P);
        uint256 xx = mulmod(addmod(yy, P - 1, P), Math.invModPrime(addmod(mulmod(D, yy, P), 1, P), P), P);
        uint256 x = Math.modExp(xx, (P + 3) / 8, P);
        if (mulmod(x, x, P) != xx) x = mulmod(x, SQRT_MINUS_ONE, P);
        if (x == 0 || mulmod(x, x, P) != xx) return (false, point);
        return (true, _affine(x & 1 == number >> 255 ? x : P - x, y));
    }

    function _encode(Point memory point) private view returns (bytes32) {
        uint256 inverse = Math.invModPrime(point.z, P);
        return bytes32(_reverse(mulmod(point.y, inverse, P) | (mulmod(point.x, inverse, P) << 255)));
    }

    function _affine(uint256 x, uint256 y) private pure returns (Point memory) {
        return Point(x, y, 1, mulmod(x, y, P));
    }

    /// Turns the order of the bytes around.
    function _reverse(uint256 word) private pure returns (uint256 reversed) {
        for (uint256 i = 0; i < 32; i++) {
            reversed = (reversed << 8) | (word & 0xff);
            word >>= 8;
        }
    }
}
